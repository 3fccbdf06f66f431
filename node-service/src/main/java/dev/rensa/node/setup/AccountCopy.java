package dev.rensa.node.setup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.execution.StateOverlay;
import dev.rensa.protocol.execution.StateTransition;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.InvalidGenesisException;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.state.KnownAccount;
import dev.rensa.protocol.state.KnownAccountKey;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.service.node.CommandHttp;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The balances and assets of a running network at one height, computed from its blocks.
 *
 * @param genesis of that network
 * @param timeMillis of the last block that counts
 */
record AccountCopy(Genesis genesis, List<Allocation> allocations, List<HashedEntry> assetEntries, long timeMillis) {

    private static final int PAGE_BLOCKS = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final ObjectMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    /**
     * Reads all blocks of a node.
     *
     * @param height of the last block that counts; the newest without it
     */
    static AccountCopy read(URI node, Optional<Long> height) {
        try (HttpClient http = CommandHttp.to(node.toString(), TIMEOUT, SetupException::new)) {
            Reader reader = new Reader(http, node);
            Genesis genesis = GenesisDocument.parse(reader.text("/genesis"));
            long newest =
                    JSON.readValue(reader.text("/status"), StatusView.class).height();
            long last = height.orElse(newest);
            if (last < 0 || last > newest) {
                throw new SetupException("--at must be 0 to " + newest + ", the newest block of that network.");
            }
            Balances balances = new Balances(genesis);
            long next = 1;
            while (next <= last) {
                byte[] page =
                        reader.bytes("/chain/raw?from=" + next + "&limit=" + Math.min(PAGE_BLOCKS, last - next + 1));
                next = balances.apply(page, next);
            }
            return new AccountCopy(genesis, balances.allocations(), balances.assetEntries(), balances.timeMillis);
        } catch (JsonProcessingException | InvalidGenesisException | MalformedException e) {
            throw new SetupException(node + " does not respond like a node: " + e.getMessage() + ".");
        }
    }

    /** GET requests to the node. */
    private record Reader(HttpClient http, URI node) {

        String text(String path) {
            return new String(bytes(path), StandardCharsets.UTF_8);
        }

        byte[] bytes(String path) {
            try {
                URI address = URI.create(node.toString().replaceAll("/+$", "") + path);
                HttpResponse<byte[]> answer = http.send(
                        HttpRequest.newBuilder(address).timeout(TIMEOUT).build(),
                        HttpResponse.BodyHandlers.ofByteArray());
                if (answer.statusCode() != 200) {
                    throw new SetupException(address + " answers with status " + answer.statusCode() + ": "
                            + new String(answer.body(), StandardCharsets.UTF_8) + " The node must have every block.");
                }
                return answer.body();
            } catch (IOException e) {
                throw new SetupException(node + " does not answer: " + e + ".");
            } catch (IllegalArgumentException e) {
                throw new SetupException(
                        "--accounts-of takes the URL of a node such as http://127.0.0.1:8081, not " + node + ".");
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new SetupException("The copy was interrupted.");
            }
        }
    }

    /** Applies blocks to the initial state. */
    private static final class Balances {
        private final Genesis genesis;
        private final StateOverlay state = new StateOverlay(StateKey::absent);
        private long timeMillis;

        Balances(Genesis genesis) {
            this.genesis = genesis;
            this.timeMillis = genesis.timestampMillis();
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
                height++;
            }
            if (height == first) {
                throw new SetupException("The node sent no blocks from height " + first + " on.");
            }
            return height;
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
