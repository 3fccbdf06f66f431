package dev.rensa.node.peer;

import dev.rensa.host.AtomicFile;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.Schnorr;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteStatement;
import dev.rensa.protocol.text.DocumentText;
import dev.rensa.service.secret.GitIgnore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The private key that identifies a node. It is stored in the data directory, is readable only by its owner, and is
 * never logged: {@link #toString()} is the public key. Thread-safe.
 */
public final class NodeIdentity {

    /** Name of the key's file: 64 hexadecimal digits and a line feed. */
    public static final String FILE_NAME = "node.key";

    /** Far above the expected size. A larger file is not a key file. */
    private static final long MAX_FILE_BYTES = 256;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final PrivateKey key;
    private final NodeKey nodeKey;

    private NodeIdentity(PrivateKey key) {
        this.key = key;
        this.nodeKey = new NodeKey(key.publicKey());
    }

    /** An identity of the given key, for nodes that live in a test or a simulation. */
    public static NodeIdentity of(PrivateKey key) {
        return new NodeIdentity(key);
    }

    /**
     * Reads the key of a data directory, or makes one at the first start.
     *
     * @throws IOException if the directory cannot be written, or the file does not hold a key; it is never replaced
     *     then, because a node with a new key would be missing from every allow-list
     */
    public static NodeIdentity loadOrCreate(Path dataDirectory) throws IOException {
        Files.createDirectories(dataDirectory);
        Path file = dataDirectory.resolve(FILE_NAME);
        GitIgnore.addInRepository(dataDirectory, FILE_NAME + "*");
        if (!Files.exists(file)) {
            create(file);
        }
        return load(file);
    }

    /**
     * Reads the key of a file.
     *
     * @throws IOException if there is none
     */
    public static NodeIdentity load(Path file) throws IOException {
        if (Files.size(file) > MAX_FILE_BYTES) {
            throw notAKey(file);
        }
        byte[] secret = new byte[0];
        try {
            secret = HexFormat.of()
                    .parseHex(DocumentText.decode(Files.readAllBytes(file)).strip());
            return new NodeIdentity(PrivateKey.of(secret));
        } catch (IllegalArgumentException e) {
            // Without the cause: its message might quote what was read.
            throw notAKey(file);
        } finally {
            Arrays.fill(secret, (byte) 0);
        }
    }

    private static IOException notAKey(Path file) {
        return new IOException(file + " does not hold a node key (64 hexadecimal digits): restore it from a backup, or"
                + " move it away to let this node start under a new identity");
    }

    /** Writes the key atomically, so that a crash leaves a complete key or none. */
    private static void create(Path file) throws IOException {
        byte[] secret = randomSecret();
        byte[] text = (HexFormat.of().formatHex(secret) + "\n").getBytes(StandardCharsets.US_ASCII);
        try {
            AtomicFile.writeSecret(file, text);
        } catch (FileAlreadyExistsException e) {
            throw new IOException(
                    "another process is creating " + file + ": two nodes cannot share a data directory", e);
        } finally {
            Arrays.fill(secret, (byte) 0);
            Arrays.fill(text, (byte) 0);
        }
    }

    private static byte[] randomSecret() {
        byte[] secret = new byte[PrivateKey.LENGTH];
        RANDOM.nextBytes(secret);
        return secret;
    }

    /** The public identity of this node. */
    public NodeKey nodeKey() {
        return nodeKey;
    }

    /** Signs a vote of this node as a validator. */
    public Vote vote(VoteStatement statement, BlockHash networkHash) {
        return Vote.sign(statement, networkHash, key);
    }

    /** Signs a tagged hash. The tag keeps signatures for different purposes apart. */
    public Signature sign(byte[] message32) {
        byte[] auxiliaryRandomness = new byte[Schnorr.MESSAGE_LENGTH];
        RANDOM.nextBytes(auxiliaryRandomness);
        return Schnorr.sign(key, message32, auxiliaryRandomness);
    }

    @Override
    public String toString() {
        return nodeKey.toString();
    }
}
