package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.InvalidGenesisException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/** Recognises a network without the public faucet, and refuses the options that would expose its money. */
public final class RealNetwork {

    /** The faucet's address between its prefix and its checksum, which differ between networks. */
    private static final String FAUCET = "1p5az389tn2d5l9mxleq5upam5az80zvpaledj7pxm42es556alhtq";

    private RealNetwork() {}

    /** Without the file, it is the development network. */
    public static boolean isIn(Path genesis) throws IOException {
        return DurableFiles.readValue(genesis).filter(RealNetwork::is).isPresent();
    }

    /** Takes a genesis document. That of a real network can be large, and is not parsed. */
    public static boolean is(String document) {
        try {
            return !document.toLowerCase(Locale.ROOT).contains(FAUCET)
                    || !DevelopmentGenesis.isOpenToAll(GenesisDocument.parse(document));
        } catch (InvalidGenesisException _) {
            // The node refuses this document, and says why.
            return true;
        }
    }

    public static void requireNoLab(NetworkSettings network) {
        if (network.hasLab()) {
            throw CommandFailure.refused(
                    "real-network",
                    "The lab can let all points expire, so a network without the faucet has none. Run ./rensa up"
                            + " --no-lab, or make a test network with ./rensa genesis --for-tests.");
        }
    }

    public static void requireTls(OutsideLinks links) {
        if (links.has(LinkEntry.SERVE) && !links.has(LinkEntry.CERTIFICATE)) {
            throw CommandFailure.refused(
                    "real-network",
                    "A network without the faucet serves its wallet only with HTTPS, because others could read keys and"
                            + " cards' codes. Run ./rensa up with --certificate and --certificate-key, or with"
                            + " --no-serve. See docs/operate/local-network.md#serve");
        }
    }
}
