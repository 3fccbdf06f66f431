package dev.rensa.node.setup;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.StateOverlay;
import dev.rensa.protocol.execution.StateTransition;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.InvalidGenesisException;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.ChangedPolicy;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.state.KnownAccount;
import dev.rensa.protocol.state.KnownAccountKey;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.OpenHold;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.transport.NoAnswerException;
import dev.rensa.transport.NodeAnswer;
import dev.rensa.transport.NodeConnection;
import dev.rensa.transport.RouteException;
import dev.rensa.transport.RouteVariables;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The balances and assets of a running network at one height, computed from its blocks.
 *
 * @param genesis of that network
 * @param timeMillis of the last block that counts
 * @param rules of that block
 */
record AccountCopy(
        Genesis genesis, List<Allocation> allocations, List<HashedEntry> assetEntries, long timeMillis, int rules) {

    private static final int PAGE_BLOCKS = 1_000;
    private static final Duration ANSWER_TIME = Duration.ofMinutes(2);

    private static final ObjectMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    /**
     * Reads all blocks of a node.
     *
     * @param height of the last block that counts; the newest without it
     */
    static AccountCopy read(URI node, Optional<Long> height) {
        NodeConnection http = connect(node);
        try {
            Genesis genesis = GenesisDocument.parse(new String(get(http, "/genesis"), StandardCharsets.UTF_8));
            long newest = JSON.readValue(get(http, "/status"), StatusView.class).height();
            long last = height.orElse(newest);
            if (last < 0 || last > newest) {
                throw new SetupException("--at must be 0 to " + newest + ", the newest block of that network.");
            }
            Balances balances = new Balances(genesis);
            long next = 1;
            while (next <= last) {
                byte[] page = get(http, "/chain/raw?from=" + next + "&limit=" + Math.min(PAGE_BLOCKS, last - next + 1));
                next = balances.apply(page, next);
            }
            balances.releaseHolds();
            return new AccountCopy(
                    genesis, balances.allocations(), balances.assetEntries(), balances.timeMillis, balances.rules);
        } catch (IOException | InvalidGenesisException | MalformedException e) {
            throw new SetupException(node + " does not respond like a node: " + e.getMessage() + ".");
        }
    }

    private static NodeConnection connect(URI node) {
        try {
            return new NodeConnection(node.toString(), RouteVariables.of(System.getenv()), ANSWER_TIME, Map.of());
        } catch (IllegalArgumentException e) {
            throw new SetupException(
                    "--accounts-of takes the URL of a node such as http://127.0.0.1:8081, not " + node + ".");
        }
    }

    private static byte[] get(NodeConnection node, String path) {
        try {
            NodeAnswer answer = node.get(path);
            if (!answer.isSuccess()) {
                throw new SetupException(
                        node.url() + path + " answers with " + answer + " The node must have every block.");
            }
            return answer.body();
        } catch (NoAnswerException | RouteException e) {
            throw new SetupException(String.valueOf(e.getMessage()));
        }
    }

    /** Applies blocks to the initial state. */
    private static final class Balances {
        private final Genesis genesis;
        private final StateOverlay state = new StateOverlay(StateKey::absent);
        private long timeMillis;
        private int rules;

        Balances(Genesis genesis) {
            this.genesis = genesis;
            this.timeMillis = genesis.timestampMillis();
            this.rules = genesis.block0().header().version();
            genesis.entries().forEach(state::put);
        }

        /** Applies a page; returns the height after its last block. */
        long apply(byte[] page, long first) {
            ByteReader reader = new ByteReader(page);
            long height = first;
            while (reader.remaining() > 0) {
                Block block = Block.read(reader);
                if (block.height() != height) {
                    throw new SetupException("The node sent block " + block.height() + " instead of " + height + ".");
                }
                StateTransition.apply(block, genesis, state).ifPresent(why -> {
                    throw new SetupException("The node sent an invalid block " + block.height() + ": " + why + ".");
                });
                timeMillis = block.header().timestampMillis();
                rules = block.header().version();
                height++;
            }
            if (height == first) {
                throw new SetupException("The node sent no blocks from height " + first + " on.");
            }
            return height;
        }

        /** A genesis has no holds, so the copy gives their amounts back to the payers. */
        void releaseHolds() {
            for (StateEntry entry : state.changed()) {
                if (entry instanceof OpenHold hold && hold.isOpen()) {
                    state.put(hold.stateKey().absent());
                    credit(hold.terms().payer(), hold.terms().held());
                }
            }
        }

        private void credit(PublicKey payer, Leg held) {
            if (held.isCoins()) {
                AccountState account = state.account(payer);
                state.put(new AccountState(
                        payer, account.balance().plus(Amount.ofMon(held.amount())), account.nextNonce()));
            } else {
                LotKey lot = new LotKey(payer, held.asset(), held.lastDay());
                state.put(new Lot(lot, state.lot(lot).amount() + held.amount()));
            }
        }

        List<Allocation> allocations() {
            return state.changed().stream()
                    .filter(AccountState.class::isInstance)
                    .map(AccountState.class::cast)
                    .filter(account -> !account.balance().isZero())
                    .map(account -> new Allocation(account.key(), account.balance()))
                    .toList();
        }

        /** Nonces are not copied. An issuer that has spent its coins could not send without a marker. */
        List<HashedEntry> assetEntries() {
            if (state.changed().stream().noneMatch(AssetState.class::isInstance)) {
                // Holds of coins have marked their payees, which matters to nobody in the copy. But without the changed
                // policies, former signers would control their accounts again.
                return state.changed().stream()
                        .filter(ChangedPolicy.class::isInstance)
                        .map(HashedEntry.class::cast)
                        .toList();
            }
            for (StateEntry entry : state.changed()) {
                if (entry instanceof AssetState asset) {
                    state.put(new KnownAccount(new KnownAccountKey(asset.issuer()), true));
                }
            }
            return state.changed().stream()
                    .filter(HashedEntry.class::isInstance)
                    .map(HashedEntry.class::cast)
                    .toList();
        }
    }
}
