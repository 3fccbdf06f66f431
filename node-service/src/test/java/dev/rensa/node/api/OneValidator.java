package dev.rensa.node.api;

import static io.restassured.RestAssured.given;

import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.genesis.Retargeting;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Validators;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.restassured.specification.RequestSpecification;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A network's only validator, with the faucet, a lab and an administrator's key. */
public final class OneValidator implements QuarkusTestResourceLifecycleManager {

    /** A request of the administrator. */
    static RequestSpecification admin() {
        return given().header("X-Rensa-Admin-Key", "open sesame").contentType("application/json");
    }

    /** Its settings replace those of {@link TestNetwork}, which every application of these tests has. */
    @Override
    public int order() {
        return 1;
    }

    @Override
    public Map<String, String> start() {
        byte[] secret = Sha256.hash("the only validator".getBytes(StandardCharsets.UTF_8));
        try {
            Path directory = Files.createTempDirectory("rensa-node-test");
            Path genesis = directory.resolve("genesis.json");
            Files.writeString(
                    genesis, GenesisDocument.of(genesis(PrivateKey.of(secret))).toJson());
            Path key = directory.resolve("node.key");
            Files.writeString(key, HexFormat.of().formatHex(secret));
            return Map.of(
                    "rensa.data-dir",
                    directory.resolve("data").toString(),
                    "rensa.genesis-file",
                    genesis.toString(),
                    "rensa.key-file",
                    key.toString(),
                    "rensa.lab.enabled",
                    "true",
                    "rensa.admin-key",
                    "open sesame",
                    "rensa.history.hold-key",
                    "only hold",
                    "rensa.peer.port",
                    "0");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Genesis genesis(PrivateKey validator) {
        return new Genesis(
                "one validator",
                "rns",
                "RNS",
                1_767_225_600_000L,
                QuorumRules.TARGET,
                QuorumRules.TARGET,
                Retargeting.NONE,
                200,
                600_000,
                Amount.ZERO,
                1,
                100,
                1_048_576,
                Amount.ZERO,
                DevelopmentGenesis.get().allocations(),
                Optional.of(new QuorumRules(new Validators(List.of(validator.publicKey())), 1_000)));
    }

    @Override
    public void stop() {
        // The directory lies under the system's temporary one, which the system empties.
    }
}
