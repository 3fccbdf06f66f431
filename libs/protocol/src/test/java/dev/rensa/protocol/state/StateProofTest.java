package dev.rensa.protocol.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.merkle.MerkleProof;
import dev.rensa.protocol.merkle.MerkleTree;
import dev.rensa.protocol.money.Amount;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StateProofTest {

    private static final PublicKey FIRST = key("abcd01");
    private static final PublicKey SECOND = key("abcd02");
    private static final PublicKey ELSEWHERE = key("00");
    private static final PublicKey NOBODY = key("abcd03");

    private final StateBucket bucket = new StateBucket(
            List.of(new AccountState(FIRST, Amount.ofCoins(3), 0), new AccountState(SECOND, Amount.ZERO, 4)));
    private final BucketRoots roots = BucketRoots.EMPTY.with(Map.of(
            0xabcd,
            bucket.root(),
            0x0055,
            new StateBucket(List.of(new AccountState(ELSEWHERE, Amount.ofMon(1), 2))).root()));

    @Test
    void shouldHaveTheRootThatWasFrozen() {
        assertThat(BucketRoots.EMPTY.stateRoot().toHex())
                .isEqualTo("90f0951505390e5d3756748a16b2845d2a14085069cc46ffbdd34a8661f1f5d5");
        assertThat(roots.stateRoot().toHex())
                .isEqualTo("19d7a692996de1e51a5a0835e46166e44601d8a52fb5315b0e11d862c1a16711");
    }

    @Test
    void shouldProveAnAccountThatExists() {
        StateProof proof = StateProof.of(new AccountKey(SECOND), bucket, roots.path(0xabcd));

        assertThat(proof.verify(new AccountKey(SECOND), roots.stateRoot()))
                .contains(new AccountState(SECOND, Amount.ZERO, 4));
        assertThat(proof.verify(new AccountKey(FIRST), roots.stateRoot())).isEmpty();
        assertThat(proof.verify(new AccountKey(SECOND), BucketRoots.EMPTY.stateRoot()))
                .isEmpty();
    }

    @Test
    void shouldProveThatAnAccountDoesNotExist() {
        StateProof proof = StateProof.of(new AccountKey(NOBODY), bucket, roots.path(0xabcd));
        StateProof emptyBucket =
                StateProof.of(new AccountKey(key("7777")), new StateBucket(List.of()), roots.path(0x7777));

        assertThat(proof.verify(new AccountKey(NOBODY), roots.stateRoot())).contains(AccountState.absent(NOBODY));
        assertThat(proof.verify(new AccountKey(FIRST), roots.stateRoot())).isEmpty();
        assertThat(proof.verify(new AccountKey(ELSEWHERE), roots.stateRoot())).isEmpty();
        assertThat(emptyBucket.verify(new AccountKey(key("7777")), roots.stateRoot()))
                .contains(AccountState.absent(key("7777")));
    }

    @Test
    void shouldNotHideAnAccountByLeavingItOutOrMovingIt() {
        List<Hash> path = roots.path(0xabcd);
        StateBucket shortened = new StateBucket(List.of(bucket.entries().getFirst()));
        StateBucket reversed = new StateBucket(bucket.entries().reversed());

        assertThat(new StateProof.Absent(shortened, path).verify(new AccountKey(SECOND), roots.stateRoot()))
                .isEmpty();
        assertThat(new StateProof.Absent(reversed, path).verify(new AccountKey(NOBODY), roots.stateRoot()))
                .isEmpty();
        assertThat(new StateProof.Absent(bucket, path.subList(0, 15)).verify(new AccountKey(NOBODY), roots.stateRoot()))
                .isEmpty();
    }

    @Test
    void shouldNotBelieveAnotherBalanceNonceOrPath() {
        StateProof.Present proof =
                (StateProof.Present) StateProof.of(new AccountKey(FIRST), bucket, roots.path(0xabcd));
        List<Hash> wrongPath = new ArrayList<>(proof.statePath());
        wrongPath.set(7, Hash.ZERO);
        List<StateProof> tampered = List.of(
                new StateProof.Present(
                        new AccountState(FIRST, Amount.ofCoins(4), 0), proof.inBucket(), proof.statePath()),
                new StateProof.Present(
                        new AccountState(FIRST, Amount.ofCoins(3), 1), proof.inBucket(), proof.statePath()),
                new StateProof.Present(
                        proof.entry(), new MerkleProof(1, 2, proof.inBucket().path()), proof.statePath()),
                new StateProof.Present(proof.entry(), new MerkleProof(0, 1, List.of()), proof.statePath()),
                new StateProof.Present(proof.entry(), proof.inBucket(), wrongPath));

        assertThat(tampered)
                .allSatisfy(t -> assertThat(t.verify(new AccountKey(FIRST), roots.stateRoot()))
                        .isEmpty());
    }

    @Test
    void shouldCarryPagesAndPathsOfAnyBucket() {
        Map<Integer, Hash> changed = new HashMap<>();
        for (int i = 0; i < 500; i++) {
            changed.put(
                    (i * 7_919) % BucketRoots.BUCKETS,
                    Hash.of(MerkleTree.rootOfBytes(List.of(new byte[] {(byte) i, 1}))
                            .toBytes()));
        }
        BucketRoots many = BucketRoots.EMPTY.with(changed);
        List<Hash> leaves = new ArrayList<>();
        for (int i = 0; i < BucketRoots.BUCKETS; i++) {
            leaves.add(changed.getOrDefault(i, BucketRoots.EMPTY_BUCKET));
        }

        assertThat(many.stateRoot()).isEqualTo(MerkleTree.root(leaves));
        assertThat(BucketRoots.decode(many.pages()).stateRoot()).isEqualTo(many.stateRoot());
        for (int i : List.of(0, 255, 256, 7_919, 65_535)) {
            assertThat(many.bucket(i)).isEqualTo(leaves.get(i));
            assertThat(many.path(i)).isEqualTo(MerkleTree.prove(leaves, i).path());
        }
        Map<Integer, Hash> gone = new TreeMap<>();
        changed.keySet().forEach(b -> gone.put(b, BucketRoots.EMPTY_BUCKET));
        assertThat(many.with(gone).stateRoot()).isEqualTo(BucketRoots.EMPTY.stateRoot());
    }

    @Test
    void shouldRefusePagesThatAreNotCanonical() {
        List<byte[]> pages = new ArrayList<>(roots.pages());
        byte[] tooLong = new byte[64];
        byte[] spelledOut = new byte[64];
        spelledOut[0] = 1;
        BucketRoots.EMPTY_BUCKET.writeTo(spelledOut, 32);

        for (byte[] wrong : List.of(tooLong, spelledOut, new byte[31], new byte[0])) {
            pages.set(3, wrong);
            assertThatThrownBy(() -> BucketRoots.decode(pages)).isInstanceOf(MalformedException.class);
        }
        assertThatThrownBy(() -> BucketRoots.decode(pages.subList(0, 255))).isInstanceOf(MalformedException.class);
    }

    private static PublicKey key(String hexPrefix) {
        return PublicKey.fromHex(hexPrefix + "5".repeat(64 - hexPrefix.length()));
    }
}
