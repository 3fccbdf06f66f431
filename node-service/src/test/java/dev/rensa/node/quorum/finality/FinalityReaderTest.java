package dev.rensa.node.quorum.finality;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.block.BlockOutcome;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.fuzz.AssetSamples;
import dev.rensa.node.maintenance.FinalChain;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.receipt.Receipt;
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

    @Test
    void shouldPutTheDefinitionsOfTheStateIntoAReceipt() {
        Genesis genesis = AssetSamples.genesis("copy-genesis");
        Receipt frozen = AssetSamples.receipt("copy-payment");
        Block block = new Block(frozen.headers().getFirst(), List.of(frozen.transaction()));
        InMemoryStorage storage = new InMemoryStorage();
        VotingConsensus consensus = new VotingConsensus(genesis, genesis.networkHash(), storage);
        Chain chain = Chain.open(genesis, storage, 100, BackgroundWork.AT_ONCE, consensus);
        consensus.offer(List.of(frozen.certificate()));

        assertThat(chain.acceptBlock(block, block.header().timestampMillis()))
                .isInstanceOf(BlockOutcome.Connected.class);

        assertThat(new FinalityReader(chain, consensus)
                        .receipt(block, 0)
                        .orElseThrow()
                        .toDocument()
                        .toJson())
                .isEqualTo(AssetSamples.text("copy-payment"));
    }

    private static List<PublicKey> missedBeforeHead(FinalChain node) {
        return new FinalityReader(node.chain(), node.consensus())
                .of(node.chain().find(node.chain().head().hash()).orElseThrow())
                .orElseThrow()
                .missed();
    }
}
