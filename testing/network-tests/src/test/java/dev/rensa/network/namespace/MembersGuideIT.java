package dev.rensa.network.namespace;

import static dev.rensa.network.namespace.Computer.EXPLORER;
import static dev.rensa.network.namespace.Computer.NODE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Four founders, a newcomer and an auditor follow docs/operate/members.md, while the bank pays the café. */
@Tag("long")
class MembersGuideIT {

    private static final List<String> FOUNDERS = List.of("bank", "cafe", "bakery", "hotel");
    private static final List<String> LAST_VALIDATORS = List.of("bank", "cafe", "bakery", "market");
    private static final int FIRST_PAYMENT = 100;

    @TempDir
    Path work;

    private Office office;
    private Guide guide;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void shouldChangeMembersUnderSteadyPaymentsAndRestoreEachPaymentOnce() throws IOException {
        try (Office opened = new Office(work, "bank", "cafe", "bakery", "hotel", "market", "auditor")) {
            office = opened;
            guide = new Guide(Guide.page("operate/members.md") + Guide.page("operate/restore.md"), office);
            String cafe = found();
            Computer bank = office.computer("bank");
            String processes = bank.processIds();

            SteadyPayments payments = new SteadyPayments(bank, cafe);
            try (payments) {
                admit();
                payments.awaitAnother();
                expel(payments);
                replaceKey();
                payments.awaitAnother();
                admitAuditor();
                backUp(payments);
            }
            assertThat(bank.processIds()).isEqualTo(processes);
            restore();
            guide.requireEnd();

            // This payment has the last nonce, so no repeated one is still on its way afterwards.
            bank.awaitCoins(cafe, FIRST_PAYMENT + payments.count());
            bank.run("./rensa pay 1000 --from mine --to " + cafe);
            for (String name : List.of("bank", "cafe", "bakery", "market", "auditor")) {
                office.computer(name).awaitCoins(cafe, FIRST_PAYMENT + payments.count() + 1000);
            }
            System.out.println(payments.count() + " steady payments exist once each.");
        }
    }

    /** Returns the address of the café's wallet. */
    private String found() throws IOException {
        Map<String, String> keys = guide.follow("validator-key");
        copyLines(keys);
        keys.forEach((name, output) ->
                guide.copy(name.toUpperCase(Locale.ROOT) + "_SIGNER", "^(" + name + "=0\\w{65})$", output));
        guide.follow("genesis --name");
        for (String name : FOUNDERS) {
            office.computer("bank").send("network/genesis.json", office.computer(name));
            office.computer("bank").send("network/members.txt", office.computer(name));
            office.computer("bank").send("network/treasury.json", office.computer(name));
        }
        String treasury = guide.copy(
                "TREASURY", "^account +(\\w+)$", guide.follow("joint show").get("cafe"));
        assertThat(guide.follow("up --genesis").get("cafe")).contains(FOUNDERS).contains(treasury + " 1000000 TOWN");
        awaitValidators(FOUNDERS);
        assertThat(office.computer("cafe").openPorts()).containsExactly(7400);
        assertThat(office.computer("cafe").run("ls ..")).isEqualTo("cafe\n");

        return payFromTheTreasury();
    }

    private String payFromTheTreasury() throws IOException {
        Computer bank = office.computer("bank");
        List<String> others = List.of("cafe", "bakery");
        Map<String, String> addresses = guide.follow("wallet address");
        guide.copyAddress("BANK_ADDRESS", addresses.get("bank"));
        String cafe = guide.copyAddress("CAFE_ADDRESS", addresses.get("cafe"));
        guide.follow("joint propose");
        for (String name : others) {
            bank.send("payment.json", office.computer(name));
        }
        guide.follow("joint sign");
        for (String name : others) {
            office.computer(name).run("cp payment.json " + name + ".json");
            office.computer(name).send(name + ".json", bank);
        }
        guide.follow("pay " + FIRST_PAYMENT);
        return cafe;
    }

    private void admit() {
        copyLines(guide.follow("--name market"));
        String text = guide.copyJoinText(guide.follow("members add").get("bank"));

        var stranger =
                office.computer("auditor").attempt("RENSA_HOME=$PWD/other ./rensa up --name stranger --join " + text);
        assertThat(stranger.exitCode()).isOne();
        assertThat(stranger.output()).contains("stranger=validator1p");

        guide.follow("up --join");
        guide.follow("validators add market");
        awaitValidators(List.of("bank", "cafe", "bakery", "hotel", "market"));
    }

    private void expel(SteadyPayments payments) {
        Computer hotel = office.computer("hotel");
        guide.follow("validators remove hotel");
        hotel.await(
                "it is cut off",
                NODE + "/status",
                status -> status.path("peers").asInt(-1) == 0
                        && !status.path("ready").asBoolean());
        System.out.println(Instant.now() + " The hotel is cut off.");
        awaitValidators(LAST_VALIDATORS);

        long height = hotel.curl(NODE + "/status").required("height").asLong();
        payments.awaitAnother();
        assertThat(hotel.curl(NODE + "/status").required("height").asLong()).isEqualTo(height);
        hotel.run("./rensa down");
    }

    private void replaceKey() {
        copyLines(guide.follow("--directory new-validator"));
        office.computer("cafe")
                .await(
                        "the absent member keeps its name",
                        EXPLORER + "/api/validators",
                        answer -> answer.findValuesAsText("name").contains("bakery"));
        guide.follow("validators remove bakery");
        awaitValidators(List.of("bank", "cafe", "market"));
        guide.follow("members remove bakery");
        guide.follow("up --validator");
        guide.follow("validators add bakery");
        awaitValidators(LAST_VALIDATORS);
    }

    private void admitAuditor() {
        copyLines(guide.follow("--name auditor"));
        guide.copyJoinText(guide.follow("members add").get("cafe"));
        guide.follow("up --join");
        assertThat(office.computer("auditor").run("./rensa validators")).contains(LAST_VALIDATORS);
        assertThat(office.computer("auditor").openPorts()).isEmpty();
    }

    /** The market's backup is the longest, and the last payments are in none. */
    private void backUp(SteadyPayments payments) {
        guide.follow("backup");
        payments.awaitAnother();
        office.computer("market").run("./rensa backup ledger-backup");
        payments.awaitAnother();
    }

    private void restore() {
        guide.follow("verify");
        office.computer("auditor").run("./rensa down; rm -r .rensa/node-1/chain");
        LAST_VALIDATORS.forEach(name -> office.computer(name).run("rm -r .rensa/node-1/chain"));
        guide.copy(
                "VALUE",
                "--to (\\d+:\\w+:\\d+)",
                guide.follow("restore ledger-backup").get("market"));
        guide.follow("restore ledger-backup --to");
        guide.follow("restore --to");
        guide.follow("up");
        guide.follow("up");
    }

    private void copyLines(Map<String, String> outputs) {
        outputs.forEach((name, output) ->
                guide.copy(name.toUpperCase(Locale.ROOT) + "_LINE", "^ *(" + name + "=\\S+)$", output));
    }

    private void awaitValidators(List<String> names) {
        for (String name : names) {
            office.computer(name)
                    .await(
                            "the validators are " + names,
                            NODE + "/validators",
                            answer -> answer.path("validators").size() == names.size()
                                    && answer.path("validators")
                                            .findValuesAsText("name")
                                            .containsAll(names));
        }
    }
}
