package dev.rensa.protocol.quorum;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Validators whose keys are known, in the order of their public keys. */
public record Signers(List<PrivateKey> keys) {

    public static Signers of(int size) {
        return new Signers(IntStream.range(0, size)
                .mapToObj(Signers::key)
                .sorted(Comparator.comparing(PrivateKey::publicKey))
                .toList());
    }

    public static PrivateKey key(int number) {
        return PrivateKey.of(Sha256.hash(new byte[] {(byte) number}));
    }

    public Validators validators() {
        List<PublicKey> publicKeys = keys.stream().map(PrivateKey::publicKey).toList();
        return new Validators(publicKeys);
    }

    /** The first validators sign that a block is final. */
    public Certificate finalize(long epoch, long slot, BlockHash block, BlockHash network, int signers) {
        VoteStatement statement = new VoteStatement(validators().epochId(epoch), slot, VoteKind.FINALIZE, block);
        return Certificate.of(
                keys.stream()
                        .limit(signers)
                        .map(key -> Vote.sign(statement, network, key))
                        .toList(),
                validators());
    }
}
