package dev.rensa.protocol.genesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.AssetVectors;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.CalendarSum;
import dev.rensa.protocol.state.Guardian;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.ReversalSum;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GenesisAssetsTest {
    private static final String DOCUMENT = AssetVectors.text("copy-genesis");
    private static final Genesis COPY = GenesisDocument.parse(DOCUMENT);

    @Test
    void shouldKeepTheFrozenEntriesInTheOrderOfTheirKeys() {
        Genesis reversed =
                COPY.withState(COPY.allocations(), COPY.assetEntries().reversed());

        assertThat(GenesisDocument.of(reversed).toJson()).isEqualTo(DOCUMENT);
        assertThat(COPY.entries())
                .startsWith(COPY.allocations().getFirst().toState())
                .containsAll(COPY.assetEntries());
    }

    @Test
    void shouldRefuseTheLossOfAnyEntry() {
        for (HashedEntry entry : COPY.assetEntries()) {
            assertRefused(entry, List.of());
        }
    }

    @Test
    void shouldRefuseAnyChangedAmountAndAnyRepeatedEntry() {
        for (HashedEntry entry : COPY.assetEntries()) {
            List<HashedEntry> changes = switch (entry) {
                case Lot lot ->
                    List.of(new Lot(lot.stateKey(), lot.amount() + 1), new Lot(lot.stateKey(), Long.MAX_VALUE));
                case CalendarSum sum -> List.of(sum.plus(1, 0, 0), sum.plus(0, 1, 0), sum.plus(0, 0, 1));
                case AssetState asset -> List.of(asset.plus(1, 0), asset.plus(0, 1), asset.withIssuer(PublicKey.ZERO));
                default -> List.of(entry.stateKey().absent());
            };
            changes.forEach(changed -> assertRefused(entry, List.of(changed)));
            assertRefused(entry, List.of(entry, entry));
        }
    }

    @Test
    void shouldRefuseAssetsThatContradictTheOtherFields() {
        assertThatThrownBy(() -> AssetVectors.genesisAt(COPY.timestampMillis() - 2 * 86_400_000L, 2)
                        .withState(List.of(), COPY.assetEntries()))
                .hasMessageContaining("GIFT was issued or redeemed after `timestampMillis`");
        assertThatThrownBy(() -> GenesisDocument.parse(DOCUMENT.replace("EXC", "Point")))
                .hasMessageContaining("POINT has the symbol of the coin");
        assertThatThrownBy(() -> GenesisDocument.parse(DOCUMENT.replace("\"rules\" : 2", "\"rules\" : 1")))
                .hasMessageMatching("line \\d+: `assetEntries` need a quorum network with `rules` 2");
        assertThatThrownBy(() ->
                        GenesisDocument.parse(DOCUMENT.replace("\"assetEntries\" : [", "\"assetEntries\" : [\"00\",")))
                .isInstanceOf(InvalidGenesisException.class)
                .hasMessageContaining("`assetEntries[0]`");
    }

    @Test
    void shouldRefuseReversalsAndGuardiansThatDoNotFit() {
        String document = AssetVectors.text("reversal-genesis");
        Genesis genesis = GenesisDocument.parse(document);

        for (HashedEntry entry : genesis.assetEntries()) {
            if (entry instanceof ReversalSum sum) {
                assertRefused(genesis, sum, List.of());
                assertRefused(genesis, sum, List.of(sum.plus(1, 0)));
                assertRefused(genesis, sum, List.of(sum.plus(0, 1)));
            } else if (entry instanceof Guardian guardian) {
                assertRefused(
                        genesis, entry, List.of(new Guardian(guardian.stateKey(), PublicKey.fromHex("07".repeat(32)))));
            }
        }
        assertThatThrownBy(() -> GenesisDocument.parse(document.replace("\"rules\" : 3", "\"rules\" : 2")))
                .hasMessageContaining("need `rules` 3");
        assertThatThrownBy(() -> AssetVectors.genesisAt(
                                Instant.parse("2026-03-01T00:00:00Z").toEpochMilli(), 3)
                        .withState(List.of(), genesis.assetEntries()))
                .hasMessageContaining("after `timestampMillis`");
    }

    private static void assertRefused(HashedEntry entry, List<HashedEntry> instead) {
        assertRefused(COPY, entry, instead);
    }

    private static void assertRefused(Genesis genesis, HashedEntry entry, List<HashedEntry> instead) {
        List<HashedEntry> entries = new ArrayList<>(genesis.assetEntries());
        entries.remove(entry);
        entries.addAll(instead);

        assertThatThrownBy(() -> genesis.withState(List.of(), entries), "%s instead of %s", instead, entry)
                .isInstanceOf(InvalidGenesisException.class);
    }
}
