package dev.rensa.protocol.crypto;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import fr.acinq.secp256k1.Secp256k1;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps recent public keys in libsecp256k1's parsed form. Parsing takes a square root, which is an eighth of a check.
 * The JNI binding parses the key for every signature, so this class calls the same functions of the same library
 * directly. Not thread-safe.
 */
final class CachingVerifier implements SignatureVerifier {

    /** Each key has one slot, which keeps the newest key. A collision costs only the usual parsing. */
    private static final int SLOTS = 4_096;

    /** The size of a parsed key of either kind, and of a parsed ECDSA signature, which the library guarantees. */
    private static final long PARSED_BYTES = 64;

    /** Constant while a native program is built, so that the program contains no foreign calls. */
    private static final boolean IS_NATIVE_PROGRAM = System.getProperty("org.graalvm.nativeimage.imagecode") != null;

    private static final String STATIC_CONTEXT = "secp256k1_context_static";
    private static final String PARSE_FUNCTION = "secp256k1_xonly_pubkey_parse";
    private static final String VERIFY_FUNCTION = "secp256k1_schnorrsig_verify";
    private static final String PARSE_SIGNER_FUNCTION = "secp256k1_ec_pubkey_parse";
    private static final String PARSE_ECDSA_FUNCTION = "secp256k1_ecdsa_signature_parse_compact";
    private static final String VERIFY_ECDSA_FUNCTION = "secp256k1_ecdsa_verify";

    private final @Nullable PublicKey[] keys = new PublicKey[SLOTS];
    private final Arena arena = Arena.ofAuto();
    private final MemorySegment parsedKeys = arena.allocate(SLOTS * PARSED_BYTES, Long.BYTES);
    private final MemorySegment keyBuffer = arena.allocate(PublicKey.LENGTH);
    private final MemorySegment messageBuffer = arena.allocate(Schnorr.MESSAGE_LENGTH);
    private final MemorySegment signatureBuffer = arena.allocate(Signature.LENGTH);

    /** The keys of ECDSA have slots of their own. */
    private final byte[] @Nullable [] signers = new byte[SLOTS][];

    private final MemorySegment parsedSigners = arena.allocate(SLOTS * PARSED_BYTES, Long.BYTES);
    private final MemorySegment signerBuffer = arena.allocate(1 + PublicKey.LENGTH);
    private final MemorySegment parsedSignature = arena.allocate(PARSED_BYTES, Long.BYTES);

    private CachingVerifier() {}

    /** Falls back to the binding where the library's own functions are not visible. */
    static SignatureVerifier create() {
        // This loads the library.
        var _ = Secp256k1.get();
        return IS_NATIVE_PROGRAM
                        || Stream.of(
                                        STATIC_CONTEXT,
                                        PARSE_FUNCTION,
                                        VERIFY_FUNCTION,
                                        PARSE_SIGNER_FUNCTION,
                                        PARSE_ECDSA_FUNCTION,
                                        VERIFY_ECDSA_FUNCTION)
                                .anyMatch(name ->
                                        SymbolLookup.loaderLookup().find(name).isEmpty())
                ? Schnorr::verify
                : new CachingVerifier();
    }

    @Override
    public boolean verify(PublicKey key, byte[] message32, Signature signature) {
        Schnorr.requireLength("message", message32);
        int slot = (int) key.prefix() & (SLOTS - 1);
        MemorySegment parsed = parsedKeys.asSlice(slot * PARSED_BYTES, PARSED_BYTES);
        try {
            if (!key.equals(keys[slot])) {
                // Parsing clears the slot even if the key is not on the curve.
                keys[slot] = null;
                if ((int) Library.PARSE.invokeExact(Library.CONTEXT, parsed, fill(keyBuffer, key.toBytes())) != 1) {
                    return false;
                }
                keys[slot] = key;
            }
            int result = (int) Library.VERIFY.invokeExact(
                    Library.CONTEXT,
                    fill(signatureBuffer, signature.uncopied()),
                    fill(messageBuffer, message32),
                    messageBuffer.byteSize(),
                    parsed);
            return result == 1;
        } catch (Throwable e) {
            throw new IllegalStateException("could not call libsecp256k1", e);
        }
    }

    @Override
    public boolean verifyEcdsa(byte[] key33, byte[] digest32, Signature signature) {
        Schnorr.requireLength("digest", digest32);
        int slot = (key33[1] << Byte.SIZE | Byte.toUnsignedInt(key33[2])) & (SLOTS - 1);
        MemorySegment parsed = parsedSigners.asSlice(slot * PARSED_BYTES, PARSED_BYTES);
        try {
            if (!Arrays.equals(key33, signers[slot])) {
                signers[slot] = null;
                MemorySegment key = fill(signerBuffer, key33);
                if ((int) Library.PARSE_SIGNER.invokeExact(Library.CONTEXT, parsed, key, (long) key33.length) != 1) {
                    return false;
                }
                signers[slot] = key33.clone();
            }
            MemorySegment compact = fill(signatureBuffer, signature.uncopied());
            if ((int) Library.PARSE_ECDSA.invokeExact(Library.CONTEXT, parsedSignature, compact) != 1) {
                return false;
            }
            MemorySegment digest = fill(messageBuffer, digest32);
            return (int) Library.VERIFY_ECDSA.invokeExact(Library.CONTEXT, parsedSignature, digest, parsed) == 1;
        } catch (Throwable e) {
            throw new IllegalStateException("could not call libsecp256k1", e);
        }
    }

    private static MemorySegment fill(MemorySegment buffer, byte[] bytes) {
        MemorySegment.copy(bytes, 0, buffer, JAVA_BYTE, 0, bytes.length);
        return buffer;
    }

    @SuppressWarnings("restricted") // The services already run with native access for JNI.
    private static final class Library {
        static final MethodHandle PARSE = function(PARSE_FUNCTION, ADDRESS, ADDRESS, ADDRESS);
        static final MethodHandle VERIFY = function(VERIFY_FUNCTION, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS);
        static final MethodHandle PARSE_SIGNER = function(PARSE_SIGNER_FUNCTION, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG);
        static final MethodHandle PARSE_ECDSA = function(PARSE_ECDSA_FUNCTION, ADDRESS, ADDRESS, ADDRESS);
        static final MethodHandle VERIFY_ECDSA = function(VERIFY_ECDSA_FUNCTION, ADDRESS, ADDRESS, ADDRESS, ADDRESS);

        /** The library's constant context. It is sufficient for all operations without secret keys. */
        static final MemorySegment CONTEXT = SymbolLookup.loaderLookup()
                .findOrThrow(STATIC_CONTEXT)
                .reinterpret(ADDRESS.byteSize())
                .get(ADDRESS, 0);

        private static MethodHandle function(String name, MemoryLayout... arguments) {
            return Linker.nativeLinker()
                    .downcallHandle(
                            SymbolLookup.loaderLookup().findOrThrow(name), FunctionDescriptor.of(JAVA_INT, arguments));
        }
    }
}
