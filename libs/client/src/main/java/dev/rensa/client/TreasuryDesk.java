package dev.rensa.client;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.joint.JointPolicy;
import dev.rensa.client.joint.OutsideForms;
import dev.rensa.client.joint.Signer;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.Page;
import dev.rensa.client.view.Treasury;
import dev.rensa.client.view.TreasuryProposal;
import java.util.Base64;
import java.util.List;

/**
 * A wallet as a member of joint accounts. The wallet service signs with the wallet's key, and exchanges proposals with
 * the other members through the nodes. Every change needs the role approver, and can be repeated.
 *
 * <pre>{@code
 * TreasuryProposal rent = bank.treasuries().pay(treasury, Quantity.of(100, "RNS"), landlord, "rent", "rent-2027-01");
 * // In another member's program, once it has read what the proposal does:
 * cafe.treasuries().sign(rent.digest());
 * }</pre>
 */
public final class TreasuryDesk {

    private final WalletCalls calls;
    private final String walletId;

    TreasuryDesk(WalletCalls calls, String walletId) {
        this.calls = calls;
        this.walletId = walletId;
    }

    /** The wallet's signer line, which the other members need. */
    public Signer signer() {
        return Signer.parse(
                calls.http.json(HttpCall.get("wallets", walletId, "signer")).text("line"));
    }

    /** Adds the account that began with this policy. The wallet's key need not be in it. */
    public Treasury add(String name, JointPolicy first) {
        return add(fields(first).with("name", name));
    }

    /** Adds an account whose signers have changed, or that has an open proposal. */
    public Treasury add(String name, String address) {
        return add(JsonObject.EMPTY.with("name", name).with("address", address));
    }

    /** The wallet's joint accounts. */
    public List<Treasury> list() {
        return all(calls).stream()
                .filter(treasury -> treasury.walletId().equals(walletId))
                .toList();
    }

    static List<Treasury> all(WalletCalls calls) {
        return calls.http.json(HttpCall.get("joint-accounts")).list("accounts", Treasury::new);
    }

    /** A joint account with its present signers. */
    public Treasury get(String address) {
        return new Treasury(calls.http.json(onAccount("GET", address)));
    }

    /** Gives keys names that only this wallet sees. */
    public Treasury name(String address, List<Signer> signers) {
        JsonObject body = JsonObject.EMPTY.with("signers", lines(signers));
        return new Treasury(
                calls.http.json(onAccount("PATCH", address).body(body).repeatable()));
    }

    /** Removes an account and its proposals from the wallet. The given signatures stay valid. */
    public void remove(String address) {
        calls.http.json(onAccount("DELETE", address));
    }

    /**
     * Proposes to pay the coin or an asset, and signs that if the wallet's key is a signer's.
     *
     * @param idempotencyKey a repetition with this key returns the same proposal
     */
    public TreasuryProposal pay(
            String address, Quantity quantity, String recipient, String memo, String idempotencyKey) {
        JsonObject body = JsonObject.EMPTY
                .with("recipient", recipient)
                .with("asset", quantity.asset())
                .with("quantity", quantity.value().toPlainString())
                .with("memo", memo);
        return propose(proposing(address).body(body), idempotencyKey);
    }

    /** Proposes other signers for the same address, like {@link #pay}. It needs rules 5. */
    public TreasuryProposal changeSigners(String address, JointPolicy next, String idempotencyKey) {
        return propose(proposing(address).body(fields(next)), idempotencyKey);
    }

    /** Proposes again what has lost to a rival or to a change of the signers, like {@link #pay}. */
    public TreasuryProposal repeat(String digest, String idempotencyKey) {
        return propose(onProposal("POST", digest, "repeat"), idempotencyKey);
    }

    /** The open proposals of the wallet's joint accounts, newest first. */
    public Page<TreasuryProposal> open() {
        return page("open");
    }

    /** The others, newest first. */
    public Page<TreasuryProposal> ended() {
        return page("ended");
    }

    /** The present state of a proposal. */
    public TreasuryProposal proposal(String digest) {
        return new TreasuryProposal(calls.http.json(HttpCall.get("wallets", walletId, "proposals", digest)));
    }

    /** Signs a proposal with the wallet's key. The last signature submits it. */
    public TreasuryProposal sign(String digest) {
        return decide(onProposal("POST", digest, "sign"));
    }

    /** Signs the cancellation of a proposal and its rivals. They can be carried out until enough have declined. */
    public TreasuryProposal decline(String digest) {
        return decide(onProposal("POST", digest, "decline"));
    }

    /** The 32 bytes that an HSM signs to agree, or to decline. The wallet refuses if nobody should sign them. */
    public byte[] bytesToSign(String digest, boolean declines) {
        return calls.http.bytes(onProposal("GET", digest, "digest.bin")
                .query("declines", declines)
                .header("Accept", "*/*"));
    }

    /**
     * Adds a signature of {@link #bytesToSign}, as a device, a key service or OpenSSL has written it.
     *
     * @throws dev.rensa.client.error.JointException if it is unreadable
     */
    public TreasuryProposal attach(String digest, boolean declines, byte[] signature) {
        OutsideForms.requireSignatures(signature);
        JsonObject body = JsonObject.EMPTY
                .with("file", Base64.getEncoder().encodeToString(signature))
                .with("declines", declines);
        return decide(onProposal("POST", digest, "signatures").body(body));
    }

    /** Drops a proposal that no present signer has signed. */
    public TreasuryProposal discard(String digest) {
        return decide(onProposal("POST", digest, "discard"));
    }

    private Treasury add(JsonObject body) {
        HttpCall call = HttpCall.of("POST", "wallets", walletId, "joint-accounts");
        return new Treasury(calls.http.json(call.body(body).repeatable()));
    }

    private TreasuryProposal propose(HttpCall call, String idempotencyKey) {
        return calls.http.send(
                call.idempotencyKey(idempotencyKey),
                (answer, repeated) -> new TreasuryProposal(
                        answer.with("digest", answer.text("digest")).with("repeated", repeated ? true : null)));
    }

    private TreasuryProposal decide(HttpCall call) {
        return new TreasuryProposal(calls.http.json(call.repeatable()));
    }

    private Page<TreasuryProposal> page(String state) {
        JsonObject query = JsonObject.EMPTY.with("wallet", walletId).with("state", state);
        return calls.page(HttpCall.get("proposals"), query, "before", "proposals", TreasuryProposal::new);
    }

    private HttpCall onAccount(String method, String address) {
        return HttpCall.of(method, "wallets", walletId, "joint-accounts", address);
    }

    private HttpCall proposing(String address) {
        return HttpCall.of("POST", "wallets", walletId, "joint-accounts", address, "proposals");
    }

    private HttpCall onProposal(String method, String digest, String step) {
        return HttpCall.of(method, "wallets", walletId, "proposals", digest, step);
    }

    private static JsonObject fields(JointPolicy policy) {
        return JsonObject.EMPTY.with("required", policy.required()).with("signers", lines(policy.signers()));
    }

    private static List<String> lines(List<Signer> signers) {
        return signers.stream().map(Signer::toString).toList();
    }
}
