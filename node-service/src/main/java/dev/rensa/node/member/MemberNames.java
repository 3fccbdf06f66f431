package dev.rensa.node.member;

import dev.rensa.host.AtomicFile;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.MemberList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/** Names nodes. A listed name is trusted, and a name from a handshake is only a claim. Thread-safe. */
public final class MemberNames {

    private static final String CLAIMS_FILE = "claimed-names.txt";
    private static final Pattern CLAIM = Pattern.compile("([0-9a-f]{64}) ([ -~]{0,64})");

    /** The messages of the consensus name a validator by the first digits of its key. */
    private static final Pattern SHORT_KEY = Pattern.compile("(?<= )[0-9a-f]{8}\\b");

    private static final int LOGGED_DIGITS = 12;
    private static final Logger LOG = Logger.getLogger(MemberNames.class);

    private final Supplier<MemberList> list;
    private final Supplier<Roster> roster;
    private final Path file;

    /** Only validators' claims are kept, because anybody can make further keys. */
    private volatile Map<PublicKey, String> claims;

    public MemberNames(Supplier<MemberList> list, Supplier<Roster> roster, Path dataDirectory) {
        this.list = list;
        this.roster = roster;
        this.file = dataDirectory.resolve(CLAIMS_FILE);
        this.claims = read(file);
    }

    public boolean hasList() {
        return !list.get().members().isEmpty();
    }

    public Optional<String> listed(PublicKey key) {
        return list.get().byKey(key).map(MemberLine::name);
    }

    /** What an unlisted validator last called itself, unless a listed member has that name. */
    public Optional<String> claimed(PublicKey key) {
        return Optional.ofNullable(claims.get(key))
                .filter(claim -> listed(key).isEmpty()
                        && list.get()
                                .byName(claim.strip().toLowerCase(Locale.ROOT))
                                .isEmpty());
    }

    /** A peer for the log. Only a listed name stands before the key. */
    public String describe(PeerInfo peer) {
        String digits = peer.key().toString().substring(0, LOGGED_DIGITS);
        return listed(peer.key().key())
                .map(name -> name + " (" + digits + ")")
                .orElseGet(() -> digits + " (calls itself \"" + peer.name().replace('"', '\'') + "\")");
    }

    /** The whole key, and its listed name if it has one. */
    public String describe(PublicKey key) {
        return key.toHex() + listed(key).map(name -> " (" + name + ")").orElse("");
    }

    /** Adds the listed names to a message of the consensus. Digits that fit two validators get none. */
    public String addTo(String message) {
        return SHORT_KEY.matcher(message).replaceAll(digits -> {
            List<PublicKey> keys = roster.get().validators().stream()
                    .filter(key -> key.toHex().startsWith(digits.group()))
                    .toList();
            return keys.size() == 1
                    ? listed(keys.getFirst()).map(name -> name + " ($0)").orElse("$0")
                    : "$0";
        });
    }

    /** Takes what the connected nodes call themselves. It may write a file. */
    public synchronized void remember(Map<PublicKey, String> heard) {
        Map<PublicKey, String> next = new HashMap<>(claims);
        next.putAll(heard);
        next.keySet().retainAll(roster.get().validators());
        if (next.equals(claims)) {
            return;
        }
        claims = next;
        try {
            AtomicFile.write(
                    file,
                    next.entrySet().stream()
                            .map(claim -> claim.getKey().toHex() + " " + claim.getValue() + "\n")
                            .collect(Collectors.joining()));
        } catch (IOException e) {
            LOG.debug("the claimed names were not saved", e);
        }
    }

    private static Map<PublicKey, String> read(Path file) {
        try {
            return Files.readAllLines(file).stream()
                    .map(CLAIM::matcher)
                    .filter(Matcher::matches)
                    .collect(Collectors.toMap(
                            line -> PublicKey.fromHex(line.group(1)), line -> line.group(2), (_, later) -> later));
        } catch (IOException _) {
            // Each validator says its name again when it connects.
            return Map.of();
        }
    }
}
