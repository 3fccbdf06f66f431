package dev.rensa.client;

import dev.rensa.client.error.RefusalException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.NewWallet;
import dev.rensa.client.view.Page;
import java.util.Objects;
import java.util.Optional;

/** Creates and finds wallets. */
public final class WalletDirectory {

    private final WalletCalls calls;

    WalletDirectory(WalletCalls calls) {
        this.calls = calls;
    }

    /**
     * Returns the wallet with this reference, and creates it if there is none. The reference is also the label of a new
     * wallet. Only the creation needs the role admin.
     */
    public RensaWallet getOrCreate(String reference) {
        return find(reference)
                .orElseGet(() -> create(NewWallet.labelled(reference).reference(reference)));
    }

    /**
     * Creates a wallet. With a reference the call is repeated after a lost answer; the recovery words are then lost, and
     * only a backup of the service holds the keys. It needs the role admin.
     */
    public RensaWallet create(NewWallet wallet) {
        return wallet(calls.http.json(creation(wallet)));
    }

    /**
     * The same for names that a person has typed.
     *
     * @throws RefusalException with the code {@code name-taken} if its label or reference looks like the name of
     *     another wallet or of a contact. Wallets with references may have the same label
     */
    public RensaWallet createDistinct(NewWallet wallet) {
        return wallet(calls.http.json(WalletCalls.withDistinctName(creation(wallet))));
    }

    /**
     * Creates a customer's wallet, or returns the one with this reference. Nobody sees its words. The same reference
     * finds the same points again after the service has gone back to a backup. It needs the role admin or enroller.
     */
    public RensaWallet createCustomer(String label, String reference) {
        HttpCall call = creation(NewWallet.labelled(label).reference(reference));
        return wallet(calls.http.json(call.query("customer", true)));
    }

    private static HttpCall creation(NewWallet wallet) {
        HttpCall call = HttpCall.of("POST", "wallets").body(wallet.json());
        return wallet.json().has("reference") ? call.repeatable() : call;
    }

    /**
     * The wallet with this id.
     *
     * @throws RefusalException if there is none
     */
    public RensaWallet get(String id) {
        return wallet(calls.http.json(HttpCall.get("wallets", id)));
    }

    /**
     * Repeats {@link RensaWallet#eraseName()} after a restore. If the restore has lost the wallet, no enrolment will bring
     * it back. It needs the role admin.
     */
    public void eraseAgain(String id) {
        calls.http.json(HttpCall.of("DELETE", "wallets", id, "name")
                .query("force", true)
                .repeatable());
    }

    /** The wallet with this reference. */
    public Optional<RensaWallet> find(String reference) {
        return list("reference", reference).items().stream()
                .filter(wallet -> wallet.reference().equals(Optional.of(reference)))
                .findFirst();
    }

    /** The wallets with exactly this label, oldest first. */
    public Page<RensaWallet> labelled(String label) {
        return list("label", label);
    }

    /** The wallets whose label or reference has words that begin like those of this text, in any case and width. */
    public Page<RensaWallet> search(String prefix) {
        return list("q", prefix);
    }

    /** All wallets, oldest first. */
    public Page<RensaWallet> list() {
        return list(JsonObject.EMPTY);
    }

    private Page<RensaWallet> list(String parameter, String value) {
        // Without the parameter, the first wallet of the service would pass for the wanted one.
        return list(JsonObject.EMPTY.with(parameter, Objects.requireNonNull(value, parameter)));
    }

    private Page<RensaWallet> list(JsonObject query) {
        return calls.page(HttpCall.get("wallets"), query, "after", "wallets", this::wallet);
    }

    private RensaWallet wallet(JsonObject json) {
        return new RensaWallet(calls, json);
    }
}
