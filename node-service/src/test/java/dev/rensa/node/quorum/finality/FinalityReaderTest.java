package dev.rensa.node.quorum.finality;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.maintenance.FinalChain;
import dev.rensa.protocol.crypto.PublicKey;
import java.util.List;
import org.junit.jupiter.api.Test;

class FinalityReaderTest {

    @Test
    void shouldBlameNobodyForTheFirstSlotAfterAChangeOfValidators() {
        FinalChain node = new FinalChain("missed").addValidator();

        assertThat(missedBeforeHead(node.skip(2).grow(1)))
                .containsExactly(node.consensus().state().validators().leader(3));
        assertThat(missedBeforeHead(node.skip(2).grow(1))).hasSize(2);
    }

    private static List<PublicKey> missedBeforeHead(FinalChain node) {
        return new FinalityReader(node.chain(), node.consensus())
                .of(node.chain().find(node.chain().head().hash()).orElseThrow())
                .orElseThrow()
                .missed();
    }
}
