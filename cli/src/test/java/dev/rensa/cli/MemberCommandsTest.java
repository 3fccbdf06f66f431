package dev.rensa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.ValidatorKeyText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberCommandsTest {

    private static final String BANK = "79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798";
    private static final String SHOP = "c6047f9441ed7d6d3045406e95c07cd85c778e4b8cef3ca7abac09b95c709ee5";
    private static final String SHOP_TEXT = ValidatorKeyText.of(PublicKey.fromHex(SHOP));
    private static final String LIST = "# Founders\nbank=" + BANK + " # ours\n";

    private final Path file;
    private final ScriptedWallet node = new ScriptedWallet()
            .on("GET /status", "{'name':'bank','nodeKey':'" + BANK + "','role':'validator'}")
            .on("GET /validators", """
                {'quorum':2,'finalHeight':5,'rules':{'current':4,'known':4},
                 'validators':[{'nodeKey':'%s','claimedName':'cafe','proposed':0,'missed':0}]}
                """.formatted(SHOP))
            .on("DELETE /validators/" + SHOP, "{}");

    MemberCommandsTest(@TempDir Path folder) throws IOException {
        this.file = Files.writeString(folder.resolve("members.txt"), LIST);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void shouldAddReadmitAndRemoveAMemberAndKeepTheOtherLines() {
        assertThat(members("add shop=" + SHOP).status()).isZero();
        assertThat(file).hasContent(LIST + "shop=" + SHOP_TEXT + " # added in revision 1\n# revision 1");
        assertThat(members("list --json").status()).isZero();

        knows("'listed':true", "'role':'voted-out','removedAt':7");
        assertThat(members("add shop=" + SHOP + " --node-url " + node.url()).status())
                .isZero();
        assertThat(file).hasContent(LIST + "shop=" + SHOP_TEXT + " reader-after=7 # added in revision 2\n# revision 2");

        assertThat(members("remove " + SHOP_TEXT).status()).isZero();
        assertThat(file).hasContent(LIST + "# revision 3");
    }

    @ParameterizedTest
    @CsvSource({
        "add shop,2,has the form",
        "add bank=" + SHOP + ",2,name bank is already",
        "add shop=" + BANK + ",2,as bank",
        "remove shop,2,no member",
        "remove bank,1,last member"
    })
    void shouldNameTheCauseAndChangeNothing(String command, int status, String cause) {
        CliRun run = members(command);

        assertThat(run.status()).isEqualTo(status);
        assertThat(run.err()).contains(cause);
        assertThat(file).hasContent(LIST);
    }

    @Test
    void shouldVoteByAListedNameAndNeverByAClaim() {
        knows("'listed':true", "'name':'shop'");

        assertThat(voteOut("cafe").status()).isEqualTo(2);
        assertThat(voteOut("bank").status()).isEqualTo(2);
        assertThat(voteOut("shop").status()).isZero();
        assertThat(node.sent).hasSize(1);
    }

    @Test
    void shouldSayThatAllowedKeysOutlastTheVote() {
        knows("'restricted':true", "'permitted':true");

        CliRun run = voteOut(SHOP_TEXT);

        assertThat(run.status()).isZero();
        assertThat(run.err()).contains("can still connect");
    }

    private void knows(String access, String shop) {
        node.on("GET /members", "{%s,'members':[{'nodeKey':'%s',%s}]}".formatted(access, SHOP, shop));
    }

    private CliRun voteOut(String word) {
        return CliRun.of("validators remove " + word + " --yes --node-url " + node.url(), Map.of());
    }

    private CliRun members(String arguments) {
        return CliRun.of("members " + arguments + " --file " + file, Map.of());
    }
}
