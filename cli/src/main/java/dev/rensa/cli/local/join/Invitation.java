package dev.rensa.cli.local.join;

import dev.rensa.cli.local.FirstNode;
import dev.rensa.cli.local.FolderGroup;
import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.local.NetworkSettings;
import dev.rensa.cli.local.OpenAddresses;
import dev.rensa.cli.local.ProcessName;
import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.Endpoint;
import dev.rensa.protocol.member.JoinText;
import java.io.IOException;
import java.util.Optional;

/** The line with which another machine joins the network of a folder. */
public final class Invitation {

    private Invitation() {}

    /** The whole command; empty if node-1 does not listen, or does not answer. */
    public static Optional<String> line(NetworkHome home) throws IOException {
        NetworkSettings network = home.settings();
        Optional<Endpoint> address = network.peerAddress()
                .filter(_ -> OpenAddresses.askOrExpect(ProcessName.FIRST_NODE, home)
                        .problem()
                        .isEmpty());
        if (address.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> group = FolderGroup.inUse(home, network.links());
        return FirstNode.ask(network, "/status")
                .map(status -> new JoinText(
                        address.get(),
                        PublicKey.fromHex(status.text("nodeKey")),
                        BlockHash.fromHex(status.text("networkHash")),
                        group,
                        finalBlock(status)))
                .map(text -> "./rensa up --join " + text);
    }

    /** With validators, a node applies only final blocks. */
    private static Optional<JoinText.FinalBlock> finalBlock(JsonObject status) {
        return status.has("role") && status.number("height") > 0
                ? Optional.of(new JoinText.FinalBlock(status.number("height"), BlockHash.fromHex(status.text("tip"))))
                : Optional.empty();
    }
}
