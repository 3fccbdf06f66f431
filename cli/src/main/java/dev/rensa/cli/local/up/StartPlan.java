package dev.rensa.cli.local.up;

import dev.rensa.cli.local.DurableFiles;
import dev.rensa.cli.local.LinkEntry;
import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.local.NetworkSettings;
import dev.rensa.cli.local.OutsideLinks;
import dev.rensa.cli.local.RealNetwork;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.text.DocumentText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a start will write into the folder for a network with other machines. Only {@link #write} changes a file. */
final class StartPlan {

    private final NetworkHome home;
    private OutsideLinks links;
    private Optional<OwnKey> key = Optional.empty();
    private Optional<String> members = Optional.empty();
    private Optional<String> trustedBlock = Optional.empty();
    private Optional<String> genesis = Optional.empty();
    private boolean entersNetwork;
    private boolean followsLab;

    StartPlan(NetworkHome home) {
        this.home = home;
        OutsideLinks last = home.settings().links();
        this.links = home.hasMembers() ? last.with(LinkEntry.CLOSED, true) : last;
    }

    OutsideLinks links() {
        return links;
    }

    void set(LinkEntry entry, @Nullable Object value) {
        links = links.with(entry, value);
    }

    void apply(AddressOptions addresses) throws IOException {
        links = addresses.applyTo(links, isClosed());
    }

    /** Makes a folder without a ledger a part of a network. */
    void enter(BlockHash network, Optional<String> group) {
        if (!links.find(LinkEntry.NETWORK).orElse(network.toHex()).equals(network.toHex())) {
            // Its list of members and its trusted block may be there already.
            throw NetworkGenesis.occupied(home, "the unfinished start of another network");
        }
        entersNetwork = true;
        set(LinkEntry.NETWORK, network.toHex());
        set(LinkEntry.GROUP, group.orElse(""));
    }

    boolean entersNetwork() {
        return entersNetwork;
    }

    /** On a test network the validators may move the ledger's clock, and only a node with a lab follows that. */
    void followLab(boolean isTestNetwork) {
        followsLab = isTestNetwork;
    }

    boolean followsLab() {
        return followsLab;
    }

    /** Node-1 gets this key, and listens as the line says. */
    void runAs(OwnKey own, Optional<MemberLine> line) {
        key = Optional.of(own);
        set(
                LinkEntry.NAME,
                line.map(MemberLine::name).or(() -> links.find(LinkEntry.NAME)).orElseGet(own::name));
        line.flatMap(MemberLine::address).ifPresent(address -> {
            set(LinkEntry.LISTEN, address.host());
            set(LinkEntry.LISTEN_PORT, address.port());
        });
    }

    void listMembers(String text) {
        members = Optional.of(text + "\n");
        set(LinkEntry.CLOSED, true);
    }

    boolean isClosed() {
        return members.isPresent() || home.hasMembers();
    }

    void trust(String block) {
        trustedBlock = Optional.of(block + "\n");
    }

    void useGenesis(Path file) throws IOException {
        genesis = Optional.of(DocumentText.decodeExactly(Files.readAllBytes(file)));
    }

    boolean bringsRealGenesis() {
        return genesis.filter(RealNetwork::is).isPresent();
    }

    /** The settings come first, because they keep a half-written folder from starting as another network. */
    void write(NetworkSettings network) throws IOException {
        home.remember(network);
        write(home.membersFile(), members);
        if (key.isPresent()) {
            key.get().write(home.ownKeyFile());
        }
        // A node that stands at the block of a restore needs its slot at every start.
        boolean hasSlot = trustedBlock
                .filter(block -> block.indexOf(':') != block.lastIndexOf(':'))
                .isPresent();
        write(hasSlot ? home.trustedBlockFile() : home.joinBlockFile(), trustedBlock);
        write(home.genesis(), genesis);
    }

    private static void write(Path file, Optional<String> text) throws IOException {
        if (text.isPresent()) {
            DurableFiles.write(file, text.get());
        }
    }
}
