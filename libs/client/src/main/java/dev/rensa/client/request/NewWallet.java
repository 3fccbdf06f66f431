package dev.rensa.client.request;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.json.JsonObject;
import java.util.List;
import java.util.Objects;

/** A wallet to create. {@code toString} hides its words. */
@CheckReturnValue
public final class NewWallet {

    private final JsonObject json;

    private NewWallet(JsonObject json) {
        this.json = json;
    }

    /** A wallet with new keys. Labels need not be unique. */
    public static NewWallet labelled(String label) {
        return new NewWallet(JsonObject.EMPTY.with("label", label));
    }

    /** Your own unique name for it, such as a customer's number. Creating it again returns the same wallet. */
    public NewWallet reference(String reference) {
        return new NewWallet(json.with("reference", Objects.requireNonNull(reference)));
    }

    /** Imports existing words (BIP-39) instead of making new ones. */
    public NewWallet mnemonic(String words) {
        return new NewWallet(json.with("mnemonic", Objects.requireNonNull(words)));
    }

    /** The BIP-39 passphrase that belongs to the words. */
    public NewWallet passphrase(String passphrase) {
        return new NewWallet(json.with("passphrase", Objects.requireNonNull(passphrase)));
    }

    /** Makes it a wallet that only watches these addresses, and cannot pay. */
    public NewWallet watching(List<String> addresses) {
        return new NewWallet(json.with("addresses", Objects.requireNonNull(addresses)));
    }

    /** The body of the request. */
    public JsonObject json() {
        return json;
    }

    @Override
    public String toString() {
        return json.toString();
    }
}
