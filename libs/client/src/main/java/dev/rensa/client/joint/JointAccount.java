package dev.rensa.client.joint;

import dev.rensa.client.error.JointException;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.receipt.ProvenNetwork;
import dev.rensa.client.receipt.ReceiptVerifier;
import java.util.List;

/**
 * A policy in one network. Its JSON is the <i>account file</i>, which has no secret. Each signer checks that file once
 * and keeps it, because proposals are read against it. Immutable.
 */
public final class JointAccount {

    /** The first protocol version with joint accounts. */
    static final int RULES = 4;

    /** The body of a payment of coins without a memo. */
    private static final int PAYMENT_BYTES = 103;

    private static final int SIGNATURE_BYTES = 64;

    private final JsonObject genesis;
    private final ProvenNetwork network;
    private final JointPolicy policy;

    private JointAccount(JsonObject genesis, JointPolicy policy) {
        this.genesis = genesis;
        this.network = new ProvenNetwork(genesis);
        this.policy = policy;
    }

    /**
     * Creates an account without a node. For a network that began with earlier rules, use {@link JointLedger#create}.
     *
     * @param genesis the JSON of the network's genesis document
     * @throws JointException if the account could receive money but not spend it
     */
    public static JointAccount create(String genesis, JointPolicy policy) {
        JsonObject document = JsonObject.parse(genesis);
        long rules = document.findObject("quorum")
                .map(quorum -> quorum.findNumber("rules").orElse(1))
                .orElse(1L);
        return create(document, rules, policy);
    }

    static JointAccount create(JsonObject genesis, long rules, JointPolicy policy) {
        if (!genesis.has("quorum")) {
            throw new JointException("no-quorum", "This network mines, so it never has joint accounts.");
        }
        requireRules(rules);
        JointAccount account = new JointAccount(genesis, policy);
        if (!account.fitsIntoBlock(PAYMENT_BYTES)) {
            throw new JointException(
                    "invalid-policy", "A payment with so many signers does not fit into a block of this network.");
        }
        return account;
    }

    /** A transaction has its body, the policy, the bits of the signers, and their signatures. */
    boolean fitsIntoBlock(int bodyBytes) {
        int bytes = bodyBytes + policy.bytes().length() / 2 + Short.BYTES + policy.required() * SIGNATURE_BYTES;
        return bytes <= genesis.number("maxBlockBytes");
    }

    static void requireRules(long rules) {
        if (rules < RULES) {
            throw new JointException(
                    "needs-rules",
                    "Under rules " + rules + ", a joint account could receive money but not spend it. Switch the"
                            + " network to rules " + RULES
                            + " (docs/operate/upgrades.md#upgrade-the-rules), and then ask a node.");
        }
    }

    /**
     * Reads an account file.
     *
     * @throws JointException if it is cut or changed
     */
    public static JointAccount parse(String json) {
        try {
            JsonObject file = JsonObject.parse(json);
            if (file.number("jointAccount") != 1) {
                throw new IllegalArgumentException("it is newer than this program");
            }
            JointAccount account = new JointAccount(
                    file.object("genesis"),
                    new JointPolicy(
                            file.integer("required"),
                            file.texts("signers").stream().map(Signer::parse).toList()));
            if (!account.address().equals(file.text("address"))
                    || !account.networkHash().equals(file.text("networkHash"))) {
                throw new IllegalArgumentException("its signers or its genesis were changed");
            }
            return account;
        } catch (IllegalArgumentException e) {
            throw new JointException("invalid-account", "This is no usable account file: " + e.getMessage() + ".");
        }
    }

    /** The account file. */
    public String toJson() {
        return JsonObject.EMPTY
                .with("jointAccount", 1)
                .with("address", address())
                .with("networkHash", networkHash())
                .with("required", policy.required())
                .with("signers", policy.signers().stream().map(Signer::toString).toList())
                .with("genesis", genesis)
                .toJson();
    }

    /** An ordinary address, to which anybody can pay. */
    public String address() {
        return network.address(policy.account());
    }

    /** Verifies receipts of the account's network. */
    public ReceiptVerifier verifier() {
        return ReceiptVerifier.of(genesis().toJson());
    }

    /** The hash of the network's block 0. */
    public String networkHash() {
        return network.hash();
    }

    /** The symbol of the network's coin. */
    public String coinSymbol() {
        return genesis.text("coinSymbol");
    }

    /** Its signers, and how many must sign. */
    public JointPolicy policy() {
        return policy;
    }

    /** Lines for people that name the network, the address and the signers. */
    public List<String> describe() {
        return ProposalText.of(this);
    }

    JsonObject genesis() {
        return genesis;
    }

    ProvenNetwork network() {
        return network;
    }
}
