package dev.rensa.protocol.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class CalendarLoadTest {
    private static final PublicKey SENDER = PublicKey.fromHex("02".repeat(32));

    private final List<Transaction> transactions = new ArrayList<>();
    private int reads;

    @Test
    void shouldRejectABlockAboveTheLimitBeforeAnyRead() {
        for (int asset = 0; asset < 96; asset++) {
            transactions.add(of(1, clear(asset)));
        }
        transactions.addAll(Collections.nCopies(
                40, of(100, new AssetOperation.Certify(clear(0).asset(), new Day(1), AssetTotals.of(0, 0, 0), ""))));
        transactions.add(of(100, clear(95)));
        assertThat(refusal()).isEqualTo(RejectionReason.INVALID_TRANSACTION);

        transactions.add(of(1, clear(96)));
        reads = 0;

        assertThat(refusal()).isEqualTo(RejectionReason.BLOCK_TOO_LARGE);
        assertThat(reads).isZero();
    }

    private RejectionReason refusal() {
        Genesis genesis = DevelopmentGenesis.get();
        Block block = new Block(genesis.block0().header().withVersion(RulesVersion.ASSETS), transactions);
        StateOverlay state = new StateOverlay(key -> {
            reads++;
            return key.absent();
        });
        return StateTransition.apply(block, genesis, state).orElseThrow().reason();
    }

    private static AssetOperation clear(int asset) {
        return new AssetOperation.Clear(AssetId.fromHex("%064x".formatted(asset + 1)), SENDER, new Day(1), "");
    }

    private static Transaction of(int copies, AssetOperation operation) {
        return AssetBody.of(1, SENDER, 0, Collections.nCopies(copies, operation))
                .withSignature(Signature.of(new byte[Signature.LENGTH], 0));
    }
}
