package dev.rensa.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.maintenance.FinalChain;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.service.http.ProblemException;
import java.lang.reflect.Proxy;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class DeletedBlocksTest {

    @Test
    void shouldNameTheOldestBlockInEveryAnswerAboutADeletedOne() {
        FinalChain node = new FinalChain("deleted", RulesVersion.REFUNDS).grow(150);
        Chain chain = node.chain();
        Block old = chain.canonicalHash(7).flatMap(chain::block).orElseThrow();
        ValidatorControl validators = (ValidatorControl) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ValidatorControl.class}, (_, _, _) -> true);
        ChainResource blocks = new ChainResource(chain, new BlockViews(chain, validators), validators);
        QuorumResource quorum = new QuorumResource(validators, chain);

        chain.history().giveUpBefore(Long.MAX_VALUE, 20);

        assertProblems(
                "below-snapshot-base",
                () -> blocks.block("7"),
                () -> blocks.rawBlock("20"),
                () -> blocks.chain(7L, 5),
                () -> blocks.rawChain(7, 5),
                () -> blocks.rawChain(20, 5),
                () -> blocks.certifiedChain(20, 5),
                () -> blocks.headers(19L, 5),
                () -> quorum.certificates(7));
        assertProblems(
                "not-found",
                () -> blocks.block(old.hash().toHex()),
                () -> quorum.receipt(old.transactions().getFirst().id().toHex()));
        assertThat(blocks.rawChain(21, 1)).isEqualTo(blocks.rawBlock("21"));
        assertThat(blocks.headers(null, 2_000).from()).isEqualTo(20);
    }

    @Test
    void shouldSendKeptBlocksAfterTheCertificateOfTheLastOne() {
        FinalChain node = new FinalChain("certified", RulesVersion.REFUNDS).grow(3);
        Chain chain = node.chain();
        ValidatorControl validators = (ValidatorControl) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ValidatorControl.class},
                (_, _, args) -> node.consensus().certificate((BlockHash) args[0]));
        ChainResource blocks = new ChainResource(chain, new BlockViews(chain, validators), validators);

        ByteReader page = new ByteReader(blocks.certifiedChain(2, 5));

        assertThat(page.readFlag()).isTrue();
        assertThat(Certificate.read(page).statement().block())
                .isEqualTo(chain.head().hash());
        assertThat(page.readBytes(page.remaining())).isEqualTo(blocks.rawChain(2, 5));
        assertThat(blocks.certifiedChain(4, 5)).containsExactly(0);
    }

    private static void assertProblems(String code, ThrowingCallable... calls) {
        for (ThrowingCallable call : calls) {
            assertThatThrownBy(call)
                    .hasMessageContaining("oldest block is 21")
                    .isInstanceOfSatisfying(
                            ProblemException.class,
                            e -> assertThat(e.problem().code()).isEqualTo(code));
        }
    }
}
