package dev.rensa.network.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import dev.rensa.client.view.TreasuryProposal;
import dev.rensa.client.view.TreasuryProposal.State;
import dev.rensa.client.view.TreasurySigner;
import dev.rensa.fixture.InstalledChromium;
import dev.rensa.fixture.Patience;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.NodeProbe;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three members, each with a node and a wallet service, keep a treasury of 2 of 3. The hotel signs with SoftHSM. */
@Tag("long")
class TreasuryPageIT {

    private static final PublicKey SUPPLIER_KEY = PublicKey.fromHex("44".repeat(32));
    private static final String SUPPLIER = new Address("rns", SUPPLIER_KEY).toString();

    private final FundedAccount founder = new FundedAccount(0);
    private final Genesis genesis = TestGenesis.ofValidators("treasury", 3, 100, 1 << 20, List.of(founder));
    private final List<LocalWallet> services = new ArrayList<>();

    private SoftHsm safe;
    private LocalNetwork network;
    private InstalledBrowser browser;
    private MemberPage bank;
    private MemberPage cafe;
    private MemberPage hotel;
    private String treasury;

    @Test
    void shouldPayEachProposalAtMostOnceAndReplaceASigner(@TempDir Path directory) throws Exception {
        InstalledChromium.assumePresent();
        safe = new SoftHsm(directory.resolve("hsm"));
        network = LocalNetwork.ofValidators(directory, 3, 3, genesis, Map.of("rensa.discovery.interval", "1s"));
        try {
            start();
            found();
            payWithOneApproval();
            survive();
            replaceTheCafe();
        } finally {
            Optional.ofNullable(browser).ifPresent(InstalledBrowser::close);
            services.forEach(LocalWallet::close);
            network.close();
        }
    }

    private void start() {
        for (LocalNode node : network.nodes()) {
            services.add(new LocalWallet(
                    network,
                    "wallet-" + services.size(),
                    Map.of("rensa.wallet.nodes", node.url().toString())));
        }
        services.forEach(LocalWallet::start);
        network.start(3);
        services.forEach(LocalWallet::awaitReady);
        browser = new InstalledBrowser(services.getFirst().url());
        bank = new MemberPage(browser, services.get(0), "bank");
        cafe = new MemberPage(browser, services.get(1), "cafe");
        hotel = new MemberPage(browser, services.get(2), "hotel");
    }

    private void found() throws IOException {
        String lines = bank.signerLine() + "\n" + cafe.signerLine() + "\n" + safe.signer("hotel");
        List.of(bank, cafe, hotel).forEach(member -> member.add(lines));
        treasury = bank.desk().list().getFirst().address();
        PublicKey account = Address.parse(treasury, "rns").key();
        node().submitPacked(founder.transfer(genesis.networkHash(), account, Amount.ofCoins(100), Amount.ZERO)
                .toBytes());
        Patience.until(
                "all see the coins",
                () -> Stream.of(bank, cafe, hotel)
                        .allMatch(member -> member.desk().get(treasury).coins().mon() > 0));
    }

    private void payWithOneApproval() {
        bank.proposePayment(5, SUPPLIER);
        cafe.sign("Pay 5 RNS");

        List.of(bank, cafe, hotel).forEach(member -> assertState(member, "Pay 5 RNS", "carried out"));
        Assertions.assertThat(paidCoins()).isEqualTo(5);
    }

    /** Two proposals get one nonce, while nodes and wallets are killed around them. */
    private void survive() throws IOException, InterruptedException {
        services.get(1).kill();
        // Without a signature, the hotel's proposal cannot tell the bank that its nonce is taken.
        hotel.proposePayment(20, SUPPLIER);
        bank.proposePayment(10, SUPPLIER);
        hotel.signWith(safe, "Pay 20 RNS");
        network.nodes().forEach(LocalNode::kill);
        services.get(1).start();
        network.start(3);
        services.forEach(LocalWallet::awaitReady);
        cafe.reload();
        assertThat(cafe.card("Pay 20 RNS")).containsText("It has a rival");

        services.get(2).kill();
        cafe.sign("Pay 10 RNS");
        services.get(1).kill();
        services.subList(1, 3).forEach(LocalWallet::start);
        services.forEach(LocalWallet::awaitReady);

        for (MemberPage member : List.of(bank, cafe, hotel)) {
            member.reload();
            assertState(member, "Pay 10 RNS", "carried out");
            assertState(member, "Pay 20 RNS", "lost to a rival");
        }
        Assertions.assertThat(paidCoins()).isEqualTo(15);
    }

    private void replaceTheCafe() throws IOException, InterruptedException {
        MemberPage inn = new MemberPage(browser, services.get(1), "inn");
        bank.proposeSigners(bank.signerLine() + "\n" + inn.signerLine() + "\n" + safe.signer("hotel"));
        hotel.signWith(safe, "Replace the signers");
        assertState(cafe, "Replace the signers", "carried out");

        inn.add(treasury);
        inn.proposePayment(7, SUPPLIER);
        assertThat(cafe.card("Pay 7 RNS")).containsText("needs signatures");
        assertThat(cafe.card("Pay 7 RNS").locator("[data-part=sign]")).isHidden();
        hotel.signWith(safe, "Pay 7 RNS");

        assertState(inn, "Pay 7 RNS", "carried out");
        Assertions.assertThat(cafe.desk().get(treasury).signers()).noneMatch(TreasurySigner::isOwn);
        Patience.until(
                "the late member has the account's past",
                () -> inn.desk()
                                .ended()
                                .all()
                                .map(TreasuryProposal::state)
                                .filter(State.CARRIED_OUT::equals)
                                .count()
                        == 4);
        network.awaitAgreement();
        Assertions.assertThat(paidCoins()).isEqualTo(22);
    }

    private static void assertState(MemberPage member, String proposal, String state) {
        assertThat(member.card(proposal).locator("[data-part=state]")).hasText(state);
    }

    private long paidCoins() {
        return node().account(SUPPLIER).balance() / Amount.MON_PER_COIN;
    }

    private NodeProbe node() {
        return network.nodes().getFirst().client();
    }
}
