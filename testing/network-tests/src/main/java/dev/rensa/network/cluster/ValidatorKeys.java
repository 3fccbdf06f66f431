package dev.rensa.network.cluster;

import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.quorum.Validators;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.stream.IntStream;

/** The keys of test validators; the same number gives the same key. */
public final class ValidatorKeys {

    private ValidatorKeys() {}

    /** The first {@code count} validators. */
    public static Validators first(int count) {
        return new Validators(
                IntStream.range(0, count).mapToObj(ValidatorKeys::publicKey).toList());
    }

    public static PublicKey publicKey(int number) {
        return privateKey(number).publicKey();
    }

    public static PrivateKey privateKey(int number) {
        return PrivateKey.of(secret(number));
    }

    /** Gives a node the key with a number, before its first start. */
    public static void give(Path dataDirectory, int number) {
        try {
            Files.createDirectories(dataDirectory);
            Files.writeString(dataDirectory.resolve("node.key"), HexFormat.of().formatHex(secret(number)) + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] secret(int number) {
        return Sha256.hash(("test validator " + number).getBytes(StandardCharsets.UTF_8));
    }
}
