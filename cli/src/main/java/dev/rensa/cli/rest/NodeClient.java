package dev.rensa.cli.rest;

import dev.rensa.client.error.RefusalException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.joint.JointLedger;
import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.BatchView;
import dev.rensa.protocol.api.BlockView;
import dev.rensa.protocol.api.ClockRequest;
import dev.rensa.protocol.api.MineRequest;
import dev.rensa.protocol.api.MinedView;
import dev.rensa.protocol.api.MinedView.MinedBlockView;
import dev.rensa.protocol.api.MiningView;
import dev.rensa.protocol.api.PeersView;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.SubmissionView;
import dev.rensa.protocol.api.TransactionRequest;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The client through which all commands call a node's API. Tests add their own calls in a subclass. */
public class NodeClient {
    private static final int NOT_FOUND = 404;

    private final String name;
    private final JsonClient http;

    /**
     * @param name what people call it
     * @param base where it listens
     */
    public NodeClient(String name, URI base) {
        this(name, new JsonClient(base));
    }

    public NodeClient(String name, JsonClient http) {
        this.name = name;
        this.http = http;
    }

    public String name() {
        return name;
    }

    public URI base() {
        return http.base();
    }

    /** Returns the answer with all its fields, because {@code --json} also prints those of a newer node. */
    public JsonObject send(HttpCall call) {
        return http.send(call);
    }

    /** The steps of joint accounts at this node. */
    public JointLedger jointLedger() {
        return JointLedger.over(call -> {
            try {
                return send(call);
            } catch (RefusedException refusal) {
                throw new RefusalException(refusal.status(), refusal.code(), refusal.detail(), -1);
            }
        });
    }

    public StatusView status() {
        return http.get("/status", StatusView.class);
    }

    public GenesisDocument genesis() {
        return http.get("/genesis", GenesisDocument.class);
    }

    public PeersView peers() {
        return http.get("/peers", PeersView.class);
    }

    public AccountView account(String address) {
        return http.get("/accounts/" + address, AccountView.class);
    }

    /** The block of that hash, that canonical height, or {@code tip}. */
    public Optional<BlockView> block(String reference) {
        return found("/blocks/" + reference, BlockView.class);
    }

    public Optional<TransactionView> transaction(String id) {
        return found("/transactions/" + id, TransactionView.class);
    }

    /** Submits transactions in their packed form. */
    public BatchView submit(List<Transaction> transactions) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream(transactions.size() * CoinTransaction.MIN_BYTES);
        for (Transaction transaction : transactions) {
            packed.writeBytes(transaction.toBytes());
        }
        return http.postBytes("/transactions/batch", packed.toByteArray(), NodeApi.PACKED, BatchView.class);
    }

    /** Submits one transaction in its JSON form. */
    public SubmissionView submit(TransactionRequest transaction) {
        return http.post("/transactions", transaction, SubmissionView.class);
    }

    /** Mines blocks for the node itself. */
    public List<MinedBlockView> mine(int blocks) {
        return mine(new MineRequest(null, blocks));
    }

    /** Mines blocks whose reward goes to an address. */
    public List<MinedBlockView> mine(int blocks, String miner) {
        return mine(new MineRequest(miner, blocks));
    }

    /** Lets the miner run, or stops it. */
    public MiningView setMining(boolean on) {
        return http.post(on ? "/mining/start" : "/mining/stop", null, MiningView.class);
    }

    public ValidatorsView validators() {
        return http.get("/validators", ValidatorsView.class);
    }

    /** Moves the ledger's clock forward, on a validator with a lab. */
    public StatusView.LedgerView moveClock(Instant time) {
        return http.put("/lab/clock", new ClockRequest(time.toEpochMilli()), StatusView.LedgerView.class);
    }

    /** Proof that a transaction is final, as the node writes it. */
    public byte[] receipt(String transaction) {
        return http.getBytes("/transactions/" + transaction + "/receipt", "application/json");
    }

    private List<MinedBlockView> mine(MineRequest request) {
        return http.post("/mine", request, MinedView.class).blocks();
    }

    private <T> Optional<T> found(String path, Class<T> type) {
        try {
            return Optional.of(http.get(path, type));
        } catch (RefusedException e) {
            if (e.status() == NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
