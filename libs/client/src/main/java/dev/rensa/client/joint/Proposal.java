package dev.rensa.client.joint;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.error.JointException;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.receipt.ProvenNetwork;
import dev.rensa.client.receipt.SignerCurve;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An unsigned transaction of a joint account, with the signatures so far. Its JSON is the file that signers pass on.
 * An instance is immutable, belongs to its account, and has only valid signatures.
 *
 * <pre>{@code
 * Proposal proposal = Proposal.parse(treasury, Files.readString(file));
 * proposal.describe().forEach(System.out::println);
 * Files.writeString(copy, proposal.withSignature(hsm.sign(proposal.digest())).toJson());
 * }</pre>
 */
@CheckReturnValue
public final class Proposal {

    /** Any other field could pass for a description. */
    private static final Set<String> FIELDS =
            Set.of("jointProposal", "networkHash", "transaction", "checksum", "definitions", "signatures");

    private static final int CHECKSUM_DIGITS = 8;

    private final JointAccount account;
    private final String unsigned;
    private final List<String> definitions;
    private final JsonObject content;
    private final List<String> terms;

    /** Null unless it changes the signers. */
    private final @Nullable JointPolicy next;

    /** By the signers' keys. */
    private final Map<String, String> signatures;

    /**
     * Decodes the signed bytes. Those of a later policy name that policy. It needs no proof, because the signatures are
     * worthless unless it is the account's present one.
     */
    Proposal(JointAccount known, String unsigned, List<String> definitions) {
        this.unsigned = unsigned;
        this.definitions = List.copyOf(definitions);
        this.signatures = Map.of();
        this.content = known.network().decodeUnsigned(unsigned, definitions);
        if (!content.text("sender").equals(known.address())) {
            throw new JointException(
                    "wrong-account",
                    "This proposal spends from " + content.text("sender") + ", not from your joint account "
                            + known.address() + ".");
        }
        JsonObject policies = content.findObject("joint").orElse(JsonObject.EMPTY);
        this.account = known.under(policies);
        this.next = policies.findObject("next").map(known::named).orElse(null);
        // Nobody may sign what cannot be shown, so an unknown operation fails here.
        this.terms = ProposalText.terms(account, content, next);
    }

    private Proposal(Proposal copy, Map<String, String> signatures) {
        this.account = copy.account;
        this.unsigned = copy.unsigned;
        this.definitions = copy.definitions;
        this.content = copy.content;
        this.terms = copy.terms;
        this.next = copy.next;
        this.signatures = Map.copyOf(signatures);
    }

    /**
     * Reads the file of a proposal.
     *
     * @param account your own copy, never one that came with the proposal
     * @throws JointException if the file is cut or changed, or belongs to another network or account
     */
    public static Proposal parse(JointAccount account, String json) {
        try {
            // No text of a proposal has a space, so the line breaks of an e-mail can be removed.
            JsonObject file = JsonObject.parse(OutsideForms.SPACE.matcher(json).replaceAll(""));
            if (!file.names().equals(FIELDS) || file.number("jointProposal") != 1) {
                throw new IllegalArgumentException("it has other fields than a proposal");
            }
            String unsigned = file.text("transaction");
            if (!checksum(file.text("networkHash"), unsigned).equals(file.text("checksum"))) {
                throw new IllegalArgumentException("it was changed");
            }
            if (!file.text("networkHash").equals(account.networkHash())) {
                throw new JointException(
                        "wrong-network",
                        "This proposal is for the network " + file.text("networkHash") + ", but your account is in "
                                + account.networkHash() + ".");
            }
            Proposal bare = new Proposal(account, unsigned, file.texts("definitions"));
            return bare.with(bare.verified(file.object("signatures")));
        } catch (IllegalArgumentException e) {
            throw new JointException(
                    "invalid-proposal",
                    "This is no usable proposal: " + MailDamage.causeOf(json, e)
                            + ". Ask for the file again, as an attachment.");
        }
    }

    private Map<String, String> verified(JsonObject byKey) {
        Set<String> keys = Set.copyOf(signers().stream().map(Signer::key).toList());
        Map<String, String> valid = new HashMap<>();
        for (String key : byKey.names()) {
            if (!keys.contains(key) || !SignerCurve.verify(key, digestDigits(), byKey.text(key))) {
                throw new IllegalArgumentException("a signature in it is wrong");
            }
            valid.put(key, byKey.text(key));
        }
        return valid;
    }

    /** The form in which a node's queue takes it. */
    JsonObject toQueueEntry() {
        return JsonObject.EMPTY
                .with("draft", account.draftOf(unsigned))
                .with(
                        "signatures",
                        signed().stream()
                                .map(Signer::key)
                                .map(key -> JsonObject.EMPTY.with("key", key).with("signature", signatures.get(key)))
                                .toList());
    }

    /** A copy with the signatures of a queue's entry. Throws {@link IllegalArgumentException} if one is wrong. */
    Proposal withSignaturesOf(JsonObject entry) {
        JsonObject byKey = JsonObject.EMPTY;
        for (JsonObject signed : entry.list("signatures", it -> it)) {
            byKey = byKey.with(signed.text("key"), signed.text("signature"));
        }
        return with(verified(byKey));
    }

    /** It finds accidents in a file without signatures. Against intent, signers read {@link #describe}. */
    private static String checksum(String networkHash, String unsigned) {
        return ProvenNetwork.tagged("rensa/proposal-file", networkHash + unsigned)
                .substring(0, CHECKSUM_DIGITS);
    }

    /** The file that signers pass on. It has no secret, but whoever has enough signatures can submit it. */
    public String toJson() {
        JsonObject byKey = JsonObject.EMPTY;
        for (Signer signer : signed()) {
            byKey = byKey.with(signer.key(), signatures.get(signer.key()));
        }
        return JsonObject.EMPTY
                .with("jointProposal", 1)
                .with("networkHash", account.networkHash())
                .with("transaction", unsigned)
                .with("checksum", checksum(account.networkHash(), unsigned))
                .with("definitions", definitions)
                .with("signatures", byKey)
                .toJson();
    }

    /** Lines for people that say everything that a signature agrees to. They are safe for a terminal. */
    public List<String> describe() {
        return ProposalText.of(this, terms);
    }

    /** The same for programs, with the fields of a {@link dev.rensa.client.receipt.ProvenPayment}. */
    public JsonObject content() {
        return content;
    }

    /** The account that would pay, under the policy that signs this proposal. */
    public JointAccount account() {
        return account;
    }

    /** Its place among the account's transactions. Of all proposals with one nonce, at most one is carried out. */
    public long nonce() {
        return content.number("nonce");
    }

    /** The ledger time after which it can never be carried out. Most proposals have none, but a hold or a take has. */
    public Optional<Instant> deadline() {
        Stream<Long> ofHolds = content.list("operations", operation -> operation).stream()
                .filter(operation ->
                        operation.has("hold") && !operation.text("kind").equals("release"))
                .map(operation -> operation.object("hold").number("deadlineMillis"));
        return Stream.concat(
                        ofHolds,
                        Stream.of(content.findNumber("validUntilMillis").orElse(0)))
                .filter(millis -> millis != 0)
                .min(Long::compare)
                .map(Instant::ofEpochMilli);
    }

    /** The 32 bytes to sign with ECDSA. They are a hash already, so the signer must not hash them again. */
    public byte[] digest() {
        return HexFormat.of().parseHex(digestDigits());
    }

    /** The policy that the account gets; empty unless this changes the signers. */
    public Optional<JointPolicy> nextPolicy() {
        return Optional.ofNullable(next);
    }

    /** Who can sign: the present signers, and in a change also the new ones. */
    public List<Signer> signers() {
        Map<String, Signer> byKey = new LinkedHashMap<>();
        policies().forEach(policy -> policy.signers().forEach(signer -> byKey.putIfAbsent(signer.key(), signer)));
        return List.copyOf(byKey.values());
    }

    private List<JointPolicy> policies() {
        return next == null ? List.of(account.policy()) : List.of(account.policy(), next);
    }

    /** Who has signed. */
    public List<Signer> signed() {
        return signedOf(signers());
    }

    private List<Signer> signedOf(List<Signer> candidates) {
        return candidates.stream()
                .filter(signer -> signatures.containsKey(signer.key()))
                .toList();
    }

    /** How many more signatures it needs at least. A change needs enough of the present and of the new signers. */
    public int missing() {
        return policies().stream().mapToInt(this::missingOf).max().orElseThrow();
    }

    int missingOf(JointPolicy policy) {
        return Math.max(0, policy.required() - signedOf(policy.signers()).size());
    }

    /**
     * A copy with a signature of {@link #digest}, whose signer it finds by itself.
     *
     * @param signature DER or {@code r ‖ s}, with either s; as bytes, hex, base64, or the JSON of AWS, Google or Azure
     * @throws JointException if it is unreadable, or if no key of the policy has made it for this proposal
     */
    public Proposal withSignature(byte[] signature) {
        for (String candidate : OutsideForms.requireSignatures(signature)) {
            for (Signer signer : signers()) {
                if (SignerCurve.verify(signer.key(), digestDigits(), candidate)) {
                    return with(Map.of(signer.key(), candidate));
                }
            }
        }
        throw new JointException(
                "not-a-signer",
                "No signer of this account has made this signature for this proposal. Check the key, and that it signs"
                        + " the 32 bytes of the digest without hashing them again.");
    }

    /**
     * A copy that the words of {@code ./rensa joint key} have signed. It needs {@code org.bouncycastle:bcprov-jdk18on}.
     *
     * @param passphrase usually empty
     * @throws JointException if they belong to no signer
     */
    public Proposal signedWithWords(String words, String passphrase) {
        byte[] signature = WordsSignature.of(words, passphrase, digest());
        try {
            return withSignature(signature);
        } catch (JointException e) {
            throw new JointException(e.code(), "These words and this passphrase belong to no signer of this account.");
        }
    }

    /**
     * A copy that also has the signatures of another copy.
     *
     * @throws JointException if that is another proposal
     */
    public Proposal combine(Proposal other) {
        if (!isCopyOf(other)) {
            throw new JointException("other-proposal", "These are different proposals, not copies of one.");
        }
        return with(other.signatures);
    }

    boolean isCopyOf(Proposal other) {
        return digestDigits().equals(other.digestDigits());
    }

    private Proposal with(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(more);
        all.putAll(signatures);
        return new Proposal(this, all);
    }

    /** The bytes for a node. They must have exactly the required signatures, so the first ones are taken. */
    String transaction() {
        if (missing() > 0) {
            String lack = next == null
                    ? "has " + signatures.size() + " of the " + account.policy().required()
                            + " signatures that it needs"
                    : "needs " + ProposalText.need(this);
            throw new JointException("too-few-signatures", "This proposal " + lack + ". Nothing was sent.");
        }
        StringBuilder bytes = new StringBuilder(beforePolicies());
        for (JointPolicy policy : policies()) {
            List<Signer> chosen = signedOf(policy.signers()).subList(0, policy.required());
            int bits = chosen.stream()
                    .mapToInt(signer -> 1 << policy.signers().indexOf(signer))
                    .sum();
            bytes.append(policy.bytes()).append(HexFormat.of().toHexDigits((short) bits));
            chosen.forEach(signer -> bytes.append(signatures.get(signer.key())));
        }
        return bytes.toString();
    }

    /** The version, the body, and a revision if the version has one. */
    private String beforePolicies() {
        String draft = account.draftOf(unsigned);
        int policyDigits =
                policies().stream().mapToInt(policy -> policy.bytes().length()).sum();
        return draft.substring(0, draft.length() - policyDigits);
    }

    /** Whether a signed transaction has this content, whoever has signed it. */
    boolean isBodyOf(String transaction) {
        int position = beforePolicies().length();
        boolean isSame = transaction.startsWith(beforePolicies());
        for (JointPolicy policy : policies()) {
            isSame &= transaction.startsWith(policy.bytes(), position);
            position += 2 * policy.signedSize();
        }
        return isSame;
    }

    String digestDigits() {
        return ProvenNetwork.tagged("rensa/transaction", account.networkHash() + unsigned);
    }
}
