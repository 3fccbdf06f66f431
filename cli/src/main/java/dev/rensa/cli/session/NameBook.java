package dev.rensa.cli.session;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.cli.terminal.Typos;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.WalletDirectory;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.SavedContact;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the wallets and contacts that names stand for, and the names of addresses. */
public final class NameBook {

    private static final Pattern ADDRESS = Pattern.compile("(?i)[a-z0-9]{1,30}1[a-z0-9]{50,70}");
    private static final Pattern PART_OF_ADDRESS = Pattern.compile("(?is)\\W*[a-z0-9]{1,30}1p[a-z0-9]{10}.*");
    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-?[0-9a-f]{4}){3}-?[0-9a-f]{12}");
    private static final int MAX_LISTED = 10;

    /** Each name takes a call. Further addresses of a long list appear without their names. */
    private static final int MAX_NAMED = 1_000;

    private static final int SHORT_ADDRESS = 16;

    private final WalletSession session;
    private final Map<String, String> addresses = new HashMap<>();
    private final Map<String, String> names = new HashMap<>();
    private @Nullable List<SavedContact> contacts;

    NameBook(WalletSession session) {
        this.session = session;
    }

    /** The reference of a wallet, or else its label. */
    public static String of(RensaWallet wallet) {
        return wallet.reference().orElse(wallet.label());
    }

    /** Whether a text has the form of a wallet's id. */
    public static boolean looksLikeId(String text) {
        return ID.matcher(text).matches();
    }

    public static boolean isAddress(String text) {
        return ADDRESS.matcher(text).matches();
    }

    /** A text without full-width characters, and with a hyphen for every dash. */
    public static String narrow(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC).replaceAll("[\\p{Pd}−ー]", "-");
    }

    /** The one wallet with this reference, label or id. */
    public RensaWallet wallet(String name) {
        List<RensaWallet> found = wallets(name);
        if (found.size() > 1) {
            throw ambiguous(name, found, List.of());
        }
        if (found.isEmpty() && (ADDRESS.matcher(name).matches() || contact(name).isPresent())) {
            throw new CommandFailure(
                    ExitStatus.USAGE,
                    "unknown-name",
                    "'" + name + "' is an address or a contact, but this needs the name of one of your wallets. "
                            + session.terminal().command("wallet list")
                            + " shows them. The explorer shows what any address has.");
        }
        RensaWallet wallet = found.stream()
                .findFirst()
                .or(() -> inOtherWidth(name))
                .orElseThrow(() -> unknown("wallet", name, Stream.empty()));
        wallet.addresses().forEach(address -> names.put(address, of(wallet)));
        return wallet;
    }

    /** The wallet service finds a typed reference as it does for its page. */
    private Optional<RensaWallet> inOtherWidth(String name) {
        HttpCall call = HttpCall.get("wallets").query("reference", name).query("anyWidth", "true");
        Optional<RensaWallet> found = session.rensa().connection().json(call).list("wallets", each -> each).stream()
                .flatMap(each -> each.findText("reference").stream())
                .filter(reference -> narrow(reference).equals(narrow(name)))
                .findFirst()
                .flatMap(session.rensa().wallets()::find);
        found.ifPresent(wallet -> session.terminal().note("'" + name + "' is taken for '" + of(wallet) + "'."));
        return found;
    }

    /** The address of a wallet or a contact. An address stands for itself, whatever somebody has named so. */
    public String address(String name) {
        return ADDRESS.matcher(name).matches() ? name : addresses.computeIfAbsent(name, this::lookUp);
    }

    /** The address for a payment that its sender signs as an approver. No spender can have changed it. */
    public String confirmedAddress(String name) {
        if (isAddress(name)) {
            return name;
        }
        List<SavedContact> saved =
                spellings(name).flatMap(text -> contact(text).stream()).toList();
        if (saved.size() != 1 || !saved.getFirst().isConfirmed()) {
            throw new CommandFailure(
                    ExitStatus.USAGE,
                    "unconfirmed-name",
                    "'" + name + "' is no contact that an approver has confirmed, and spenders can change other names."
                            + " Give the address, or confirm it with "
                            + session.terminal().command("contact add NAME ADDRESS")
                            + ". A key for some wallets sees no contacts.");
        }
        return saved.getFirst().address();
    }

    /** What an approver should read beside an address, if anything. */
    public Optional<String> nameToTrust(String address) {
        return contacts().stream()
                .filter(each -> each.isConfirmed() && each.address().equals(address))
                .map(SavedContact::name)
                .findFirst()
                .or(() -> findName(address).map(name -> "no approver has confirmed the name " + name));
    }

    /** The wallet that has or watches an address. */
    public Optional<RensaWallet> holderOf(String address) {
        return holders(address)
                .findFirst()
                .map(found -> session.rensa().wallets().get(found.text("id")));
    }

    private Stream<JsonObject> holders(String address) {
        HttpCall call = HttpCall.get("names").query("addresses", address);
        return session.rensa().connection().json(call).list("wallets", wallet -> wallet).stream();
    }

    /** All wallets that a name can mean. */
    public List<RensaWallet> wallets(String name) {
        if (name.isBlank()) {
            throw CommandFailure.usage("A name is empty. Check the variables of your script.");
        }
        WalletDirectory directory = session.rensa().wallets();
        Stream<RensaWallet> named = spellings(name)
                .flatMap(text ->
                        Stream.concat(directory.find(text).stream(), directory.labelled(text).items().stream()));
        return Stream.concat(withId(name, directory).stream(), named).distinct().toList();
    }

    private static Optional<RensaWallet> withId(String name, WalletDirectory directory) {
        try {
            return ID.matcher(name).matches() ? Optional.of(directory.get(name)) : Optional.empty();
        } catch (RefusalException e) {
            // A reference may look like an id.
            if (e.reason() != RefusalReason.UNKNOWN_WALLET) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Keyboards and files encode a letter such as é or が as one character or as two. */
    private static Stream<String> spellings(String name) {
        return Stream.of(
                        name,
                        Normalizer.normalize(name, Normalizer.Form.NFC),
                        Normalizer.normalize(name, Normalizer.Form.NFD))
                .distinct();
    }

    /** The contact with exactly this name. */
    public Optional<SavedContact> contact(String name) {
        return contacts().stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** The name of an address, or else its beginning. */
    public String nameOf(String address) {
        return names.computeIfAbsent(
                address,
                _ -> (names.size() < MAX_NAMED ? findName(address) : Optional.<String>empty())
                        .orElse(address.substring(0, Math.min(SHORT_ADDRESS, address.length())) + "…"));
    }

    private Optional<String> findName(String address) {
        if (session.status().json().findText("faucetAddress").equals(Optional.of(address))) {
            return Optional.of("faucet");
        }
        Stream<String> wallets =
                holders(address).map(wallet -> wallet.findText("reference").orElse(wallet.text("label")));
        Stream<String> saved = contacts().stream()
                .filter(each -> each.address().equals(address))
                .map(SavedContact::name);
        return Stream.concat(wallets, saved).findFirst();
    }

    private String lookUp(String name) {
        List<RensaWallet> wallets = wallets(name);
        List<SavedContact> saved =
                spellings(name).flatMap(text -> contact(text).stream()).toList();
        List<String> found = Stream.concat(
                        wallets.stream().map(RensaWallet::address),
                        saved.stream().map(SavedContact::address))
                .distinct()
                .toList();
        if (found.size() > 1) {
            throw ambiguous(name, wallets, saved);
        }
        if (found.isEmpty() && PART_OF_ADDRESS.matcher(name).matches()) {
            throw new CommandFailure(
                    ExitStatus.USAGE,
                    "invalid-address",
                    "'" + name + "' begins like an address, but is incomplete or has other characters. Copy it again.");
        }
        String address = found.stream()
                .findFirst()
                .orElseThrow(() ->
                        unknown("wallet or contact", name, contacts().stream().map(SavedContact::name)));
        names.put(address, name);
        return address;
    }

    private List<SavedContact> contacts() {
        if (contacts == null) {
            contacts = session.rensa().contacts().list();
        }
        return contacts;
    }

    private static CommandFailure ambiguous(String name, List<RensaWallet> wallets, List<SavedContact> saved) {
        TextTable table = new TextTable();
        wallets.stream().limit(MAX_LISTED).forEach(wallet -> table.row("wallet", wallet.id(), wallet.address()));
        saved.forEach(found -> table.row("contact", found.name(), found.address()));
        return new CommandFailure(
                        ExitStatus.USAGE,
                        "ambiguous-name",
                        "'" + name + "' has several meanings. Give a wallet's id, or a recipient's address, instead:")
                .listing(table.lines());
    }

    private CommandFailure unknown(String what, String name, Stream<String> others) {
        String beginning = name.strip().substring(0, name.strip().offsetByCodePoints(0, 1));
        Stream<String> known = session.rensa().wallets().search(beginning).items().stream()
                .flatMap(wallet -> Stream.of(of(wallet), wallet.label())
                        .filter(it -> Typos.mayMean(name, it))
                        .limit(1));
        List<String> similar = Stream.concat(known, others.filter(it -> Typos.mayMean(name, it)))
                .distinct()
                .toList();
        String hint = similar.isEmpty() || similar.size() > MAX_LISTED
                ? session.terminal().command("wallet list") + " shows the names."
                : "Did you mean " + String.join(" or ", similar) + "?";
        return new CommandFailure(ExitStatus.USAGE, "unknown-name", "There is no " + what + " '" + name + "'. " + hint);
    }
}
