package dev.rensa.node.app.settings;

import dev.rensa.node.setup.GenesisParts;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.InvalidGenesisException;
import dev.rensa.protocol.text.DocumentText;
import dev.rensa.service.output.FileErrors;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** Selects the genesis of this node's network. */
public final class GenesisChoice {

    private GenesisChoice() {}

    /**
     * Reads the configured genesis, or takes the development network's.
     *
     * @throws CannotStartException if the document cannot be read, has another hash than the configured one, or is the
     *     development network's in production
     */
    public static Genesis of(NodeConfig config) {
        Genesis genesis = config.genesisFile().map(GenesisChoice::read).orElseGet(DevelopmentGenesis::get);
        config.networkHash().ifPresent(expected -> requireHash(genesis, expected));
        if (config.production() && DevelopmentGenesis.isOpenToAll(genesis)) {
            throw new CannotStartException("The development network's faucet key is public, so a node in production "
                    + "(rensa.production=true) refuses it: set your own genesis in rensa.genesis-file.");
        }
        if (config.production() && config.lab().enabled()) {
            throw new CannotStartException(
                    "The lab (rensa.lab.enabled) breaks links on purpose, so a node in production "
                            + "(rensa.production=true) refuses it: disable one of the two settings.");
        }
        return genesis;
    }

    private static void requireHash(Genesis genesis, String expected) {
        String actual = genesis.networkHash().toHex();
        if (!actual.equalsIgnoreCase(expected)) {
            throw new CannotStartException("The genesis (rensa.genesis-file) describes the network " + actual
                    + ", but rensa.network-hash is " + expected + ". Get the right document, or correct the setting.");
        }
    }

    private static Genesis read(Path file) {
        try {
            String document = Files.isDirectory(file)
                    ? GenesisParts.join(file)
                    : DocumentText.decodeExactly(Files.readAllBytes(file));
            return GenesisDocument.parse(document, Instant.now());
        } catch (CharacterCodingException e) {
            throw new CannotStartException(
                    "The genesis file " + file + " (rensa.genesis-file) is invalid: it is not UTF-8 text.");
        } catch (IOException e) {
            throw new CannotStartException("The genesis file " + file + " (rensa.genesis-file) cannot be read: "
                    + FileErrors.describe(e) + ".");
        } catch (InvalidGenesisException e) {
            throw new CannotStartException(
                    "The genesis file " + file + " (rensa.genesis-file) is invalid: " + e.getMessage() + ".");
        }
    }
}
