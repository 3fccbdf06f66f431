package dev.rensa.cli.training;

import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.genesis.Retargeting;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Validators;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** The ledger of a training. Sales need validators, and two of them also exchange votes. */
public final class TrainingGenesis {

    private TrainingGenesis() {}

    /** Takes the folder for {@link #write}. */
    public static void main(String[] arguments) throws IOException {
        write(Path.of(arguments[0]));
    }

    /** Writes genesis.json, node.key and peer.key. The keys are new, so no other network has this genesis. */
    static void write(Path folder) throws IOException {
        List<PublicKey> validators = new ArrayList<>();
        SecureRandom random = new SecureRandom();
        for (String name : List.of("node", "peer")) {
            byte[] secret = new byte[32];
            random.nextBytes(secret);
            Files.writeString(folder.resolve(name + ".key"), HexFormat.of().formatHex(secret) + "\n");
            validators.add(PrivateKey.of(secret).publicKey());
        }
        Genesis genesis = of(new Validators(validators));
        Files.writeString(
                folder.resolve("genesis.json"), GenesisDocument.of(genesis).toJson());
    }

    /** A test network of these validators, with the faucet of the development network. */
    public static Genesis of(Validators validators) {
        Genesis development = DevelopmentGenesis.get();
        long heartbeatMillis = 60_000;
        return of(
                "Rensa training",
                System.currentTimeMillis(),
                QuorumRules.DEFAULT_SPACING_MILLIS,
                development.maxBlockBytes(),
                development.allocations(),
                new QuorumRules(validators, heartbeatMillis, RulesVersion.NEWEST));
    }

    /** Any test network of validators. It has the coin of the development network, and neither fees nor rewards. */
    public static Genesis of(
            String name,
            long timestampMillis,
            long spacingMillis,
            int maxBlockBytes,
            List<Allocation> allocations,
            QuorumRules quorum) {
        Genesis development = DevelopmentGenesis.get();
        return new Genesis(
                name,
                development.addressPrefix(),
                development.coinSymbol(),
                timestampMillis,
                QuorumRules.TARGET,
                QuorumRules.TARGET,
                Retargeting.NONE,
                spacingMillis,
                600_000,
                Amount.ZERO,
                1,
                100,
                maxBlockBytes,
                Amount.ZERO,
                allocations,
                Optional.of(quorum));
    }
}
