package dev.rensa.client.joint;

import dev.rensa.client.error.JointException;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.receipt.ProvenNetwork;
import dev.rensa.client.receipt.ReceiptVerifier;
import java.util.List;

/**
 * A joint account in one network, under one of its policies. Its JSON is the <i>account file</i>, which has no secret.
 * Each signer checks that file once and keeps it, because proposals are read against it. The file has the first policy,
 * and stays valid when the signers change. Immutable.
 */
public final class JointAccount {

    /** The first protocol version with joint accounts. */
    static final int RULES = 4;

    /** The first protocol version in which their signers can change. */
    static final int RULES_OF_CHANGES = 5;

    /** How many digits of its key name a signer that the account file lacks. */
    private static final int NAME_DIGITS = 8;

    /** The body of a payment of coins without a memo. */
    private static final int PAYMENT_BYTES = 103;

    private final JsonObject genesis;
    private final ProvenNetwork network;
    private final JointPolicy first;
    private final long revision;
    private final JointPolicy policy;

    private JointAccount(JsonObject genesis, JointPolicy first) {
        this(genesis, new ProvenNetwork(genesis), first, 0, first);
    }

    private JointAccount(
            JsonObject genesis, ProvenNetwork network, JointPolicy first, long revision, JointPolicy policy) {
        this.genesis = genesis;
        this.network = network;
        this.first = first;
        this.revision = revision;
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

    /** Whether a transaction fits, which has these bytes beside the policy and its signatures. */
    boolean fitsIntoBlock(int otherBytes) {
        return otherBytes + policy.signedSize() <= genesis.number("maxBlockBytes");
    }

    /** The same account under the policy in the fields {@code revision}, {@code required} and {@code keys}. */
    JointAccount under(JsonObject fields) {
        long number = fields.findNumber("revision").orElse(0);
        return number == 0 ? asAtFirst() : new JointAccount(genesis, network, first, number, named(fields));
    }

    JointAccount asAtFirst() {
        return new JointAccount(genesis, network, first, 0, first);
    }

    /** The policy in the fields {@code required} and {@code keys}. Names come only from the signer's own file. */
    JointPolicy named(JsonObject fields) {
        List<String> keys = fields.texts("keys");
        return new JointPolicy(
                fields.integer("required"),
                keys.stream()
                        .map(key -> first.signers().stream()
                                .filter(known -> known.key().equals(key))
                                .findFirst()
                                .orElseGet(() -> new Signer(nameOf(key, keys), key)))
                        .toList());
    }

    /** Somebody can make two keys that begin alike, but not for 28 digits. */
    private static String nameOf(String key, List<String> all) {
        String start = key.substring(0, NAME_DIGITS);
        boolean isUnique = all.stream().filter(other -> other.startsWith(start)).count() == 1;
        return "key-" + (isUnique ? start : key.substring(0, 28));
    }

    boolean hasPolicyOf(JointAccount other) {
        return revision == other.revision && policy.bytes().equals(other.policy.bytes());
    }

    /** The draft of a proposal, as nodes relay it. Versions 3 and 4 do not sign their policy, but a draft has it. */
    String draftOf(String unsigned) {
        return signsPolicy(unsigned) ? unsigned : unsigned + first.bytes();
    }

    /** The opposite. */
    String signedPartOf(String draft) {
        return signsPolicy(draft) || !draft.endsWith(first.bytes())
                ? draft
                : draft.substring(0, draft.length() - first.bytes().length());
    }

    private static boolean signsPolicy(String transaction) {
        return !transaction.startsWith("03") && !transaction.startsWith("04");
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
            throw new JointException(
                    "invalid-account", "This is no usable account file: " + MailDamage.causeOf(json, e) + ".");
        }
    }

    /** The account file. */
    public String toJson() {
        return JsonObject.EMPTY
                .with("jointAccount", 1)
                .with("address", address())
                .with("networkHash", networkHash())
                .with("required", first.required())
                .with("signers", first.signers().stream().map(Signer::toString).toList())
                .with("genesis", genesis)
                .toJson();
    }

    /** An ordinary address, to which anybody can pay. */
    public String address() {
        return network.address(first.account());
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

    /** How often the account had changed its signers before {@link #policy}. An account file has 0. */
    public long revision() {
        return revision;
    }

    /** Its signers, and how many must sign. {@link JointLedger#open} tells the present ones. */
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
