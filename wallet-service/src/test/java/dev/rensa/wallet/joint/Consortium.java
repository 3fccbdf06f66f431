package dev.rensa.wallet.joint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.JointMember;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.node.Assets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Three members with a treasury of 2 of 3, which has 100 coins and 100 points. */
abstract class Consortium {

    static final long COIN = Amount.MON_PER_COIN;
    static final PublicKey SUPPLIER = PublicKey.fromHex("44".repeat(32));
    private static final PrivateKey ISSUER = JointMember.key(9);

    static final AssetDefinition POINT =
            new AssetDefinition(ISSUER.publicKey(), "POINT", "Points", 0, 0, 0, Set.of(AssetFlag.TRANSFERABLE));

    /** What a story pays with. */
    enum Money {
        COINS,
        POINTS
    }

    final FakeChain chain = newChain();
    final FakeNode node = new FakeNode("http://node", chain);
    private final List<JointMember> members = new ArrayList<>();
    Instant now = Instant.now();

    @TempDir
    Path directory;

    JointMember bank;
    JointMember cafe;
    JointMember hotel;
    JointPolicy policy;
    TestDatabase bankDatabase;

    FakeChain newChain() {
        return FakeChain.quorum();
    }

    TestDatabase database(Path folder) {
        return TestDatabase.sqlite(folder);
    }

    @BeforeEach
    void found() throws IOException {
        bankDatabase = database(Files.createDirectories(directory.resolve("bank")));
        bank = member("bank", bankDatabase);
        cafe = member("cafe");
        hotel = member("hotel");
        policy = JointPolicy.of(2, List.of(bank.key(), cafe.key(), hotel.key()));
        chain.fund(policy.account(), 100 * COIN);
        chain.fund(ISSUER.publicKey(), 10 * COIN);
        List<AssetOperation> issue = List.of(
                new AssetOperation.Define(POINT, ""),
                new AssetOperation.Issue(POINT.id(), policy.account(), Day.NEVER, 100, ""));
        chain.mineExactly(List.of(AssetBody.of(networkId(), ISSUER.publicKey(), 0, issue)
                .withFee(Amount.ofCoins(2))
                .sign(ISSUER, chain.network(), new byte[32])));
        List.of(bank, cafe, hotel).forEach(member -> member.add(policy.account(), policy));
    }

    @AfterEach
    void close() {
        members.forEach(JointMember::close);
    }

    JointMember member(String name) throws IOException {
        return member(name, TestDatabase.sqlite(Files.createDirectories(directory.resolve(name))));
    }

    JointMember member(String name, TestDatabase database) {
        return member(new WalletBench(database, directory.resolve(name), chain, List.of(node)));
    }

    JointMember member(WalletBench bench) {
        InstantSource time = () -> now;
        members.add(new JointMember(bench, time.withZone(ZoneOffset.UTC)));
        return members.getLast();
    }

    int networkId() {
        return Genesis.networkId(chain.network());
    }

    static Intent pay(Money money, long whole) {
        return switch (money) {
            case COINS -> new Intent.Coins(SUPPLIER, Amount.ofCoins(whole), "rent", 0);
            case POINTS ->
                new Intent.Asset(POINT, new AssetOperation.Send(POINT.id(), SUPPLIER, Day.NEVER, whole, "rent"), 0);
        };
    }

    long paid(Money money) {
        return switch (money) {
            case COINS -> chain.balance(SUPPLIER) / COIN;
            case POINTS ->
                new Assets(bank.bench().nodes())
                        .lots(SUPPLIER, POINT.id()).lots().stream()
                                .mapToLong(LotsView.LotView::amount)
                                .sum();
        };
    }

    /** Mines a block, and lets some members read it. */
    void mine(JointMember... online) {
        chain.mine();
        look(online);
    }

    static void look(JointMember... online) {
        List.of(online).forEach(JointMember::look);
    }

    /** The bank and the cafe propose at the same moment, so that both get the same nonce. */
    List<Hash> rivals(Intent ofBank, Intent ofCafe) {
        Hash first = bank.propose(ofBank);
        chain.queue().clear();
        Hash second = cafe.propose(ofCafe);
        look(bank, cafe, hotel);
        return List.of(first, second);
    }

    static void assertRefused(String code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        e -> assertThat(e.problem().code()).isEqualTo(code));
    }
}
