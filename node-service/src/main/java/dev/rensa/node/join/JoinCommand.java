package dev.rensa.node.join;

import dev.rensa.host.AtomicFile;
import dev.rensa.node.maintenance.MaintenanceException;
import dev.rensa.node.maintenance.MaintenanceResult;
import dev.rensa.node.maintenance.ResultCode;
import dev.rensa.node.peer.NodeIdentity;
import dev.rensa.node.peer.tls.PeerTls;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.member.InvalidJoinTextException;
import dev.rensa.protocol.member.JoinText;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.text.Printable;
import dev.rensa.service.output.FileErrors;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The command {@code join}: fetches the genesis and the members of a network into a folder.
 *
 * @param identity this node's key, which may be created when it is asked for
 * @param tls the certificate authority, if the network has one
 * @param checkAnchor throws if a node would not start with this trusted block
 */
public record JoinCommand(
        Supplier<NodeIdentity> identity, Optional<PeerTls> tls, Consumer<TrustedBlock> checkAnchor, PrintStream out) {

    /**
     * Writes into the folder only after all checks.
     *
     * @throws MaintenanceException with the code of the cause
     */
    public void run(String word, Path folder, MaintenanceResult result) {
        JoinText text = read(word);
        NodeIdentity self = identity.get();
        result.joiningAs(self.nodeKey().key());
        JoinedNetwork network;
        try (Visit visit = new Visit(text, self, tls)) {
            visit.connect();
            network = JoinedNetwork.fetch(text, visit::ask);
        }
        network.anchor().ifPresent(checkAnchor);

        // The list comes first, so that a crash never leaves the genesis of a closed network without it.
        List<Output> files = new ArrayList<>();
        network.members()
                .map(list -> new Output("rensa.members-file", folder.resolve("members.txt"), list.toText()))
                .ifPresent(files::add);
        if (!DevelopmentGenesis.is(text.network())) {
            String document = GenesisDocument.of(network.genesis()).toJson() + "\n";
            files.add(new Output("rensa.genesis-file", folder.resolve("genesis.json"), document));
        }
        write(files, folder);
        result.joined(text.network(), network.genesis(), network.anchor());
        describe(text, network, files);
    }

    /** A file, and the setting that gives it to a node. */
    private record Output(String setting, Path file, String content) {}

    private static JoinText read(String word) {
        try {
            return JoinText.parse(word);
        } catch (InvalidJoinTextException e) {
            throw new MaintenanceException(ResultCode.DAMAGED_JOIN_TEXT, e.getMessage());
        }
    }

    private static void write(List<Output> files, Path folder) {
        try {
            for (Output each : files) {
                if (Files.exists(each.file()) && !Files.readString(each.file()).equals(each.content())) {
                    throw new MaintenanceException(
                            each.file() + " already exists with another content. Choose another folder.");
                }
            }
            Files.createDirectories(folder);
            for (Output each : files) {
                AtomicFile.write(each.file(), each.content());
            }
        } catch (IOException e) {
            throw new MaintenanceException(
                    "The files cannot be written to " + folder + ": " + FileErrors.describe(e) + ".");
        }
    }

    private void describe(JoinText text, JoinedNetwork network, List<Output> files) {
        out.println("The network " + Printable.quoted(network.genesis().name()) + " has the hash of the join text, "
                + text.network().toHex() + ". Start the node with these settings:");
        files.forEach(each -> out.println(each.setting() + "=" + each.file()));
        out.println("rensa.discovery.static=" + text.peer());
        text.group().ifPresent(group -> out.println("rensa.peer.group=" + Printable.line(group)));
        network.anchor().ifPresent(block -> {
            out.println("rensa.trusted-block=" + block);
            out.println("Remove the last setting when the node has passed that block.");
        });
    }
}
