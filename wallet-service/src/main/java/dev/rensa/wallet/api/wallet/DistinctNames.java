package dev.rensa.wallet.api.wallet;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.http.PreferHeader;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.Role;
import dev.rensa.wallet.access.WalletScope;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.key.Contact;
import dev.rensa.wallet.key.ContactStore;
import dev.rensa.wallet.key.NameLook;
import dev.rensa.wallet.key.TypedReference;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.WalletQuery;
import dev.rensa.wallet.key.WalletStore;
import dev.rensa.wallet.problem.WalletProblem;
import io.vertx.core.http.HttpServerRequest;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a new name that a reader could take for an existing one. Only a request with {@code Prefer: names=distinct}
 * is checked: a program may well have the references {@code aB} and {@code Ab}, and the check reads all names.
 */
@Singleton
final class DistinctNames {

    private static final Pattern ADDRESS = Pattern.compile("[a-z0-9]{1,30}1[a-z0-9]{50,70}");

    /** The spellings of such a reference were looked up, so a sign-up need not read all names. */
    private static final Pattern NUMBER = Pattern.compile("[0-9-]+");

    private final WalletStore wallets;
    private final ContactStore contacts;
    private final Caller caller;

    DistinctNames(WalletStore wallets, ContactStore contacts, Caller caller) {
        this.wallets = wallets;
        this.contacts = contacts;
        this.caller = caller;
    }

    /** A known reference creates nothing, so it needs no check. */
    void checkNewWallet(HttpServerRequest request, String label, @Nullable String reference) {
        if (!isWanted(request)
                || (reference != null
                        && !wallets.list(WalletQuery.ofReference(reference)).isEmpty())) {
            return;
        }
        if (reference != null) {
            check(reference, false, null, _ -> false);
        }
        if (!label.equals(reference)) {
            check(label, reference != null, null, _ -> false);
        }
    }

    /**
     * The spelling that a typed reference gets. It refuses one that may mean another wallet, whatever the request prefers.
     *
     * @param known the spellings of the wallets that it can mean
     */
    String choose(TypedReference reference, List<String> known) {
        if (known.size() > 1) {
            throw unclear(reference, String.join(" and ", known));
        }
        if (!known.isEmpty()) {
            return known.getFirst();
        }
        String plain = reference.plain();
        if (!NUMBER.matcher(plain).matches()) {
            NameLook look = NameLook.of(plain);
            wallets.forEachName((_, other) -> {
                if (looksLike(look, other.reference())) {
                    throw unclear(reference, other.reference() + " (" + other.label() + ")");
                }
            });
        }
        return plain;
    }

    private ProblemException unclear(TypedReference reference, String others) {
        return new ProblemException(
                WalletProblem.NAME_TAKEN,
                "the reference '" + reference.typed() + "' looks like "
                        + (caller.has(Role.READER) ? others : "one that is in use")
                        + ". Enter a known customer's reference exactly, and give a new customer another one");
    }

    void checkLabel(HttpServerRequest request, Wallet wallet, String label) {
        if (isWanted(request) && !label.equals(wallet.label())) {
            Predicate<PublicKey> isOwn = key ->
                    wallet.accounts().stream().anyMatch(each -> each.key().equals(key));
            check(label, wallet.reference() != null, wallet.id(), isOwn);
        }
    }

    /** Names of the same address may look alike. */
    void checkNewContact(HttpServerRequest request, String name, PublicKey key) {
        if (isWanted(request)) {
            check(name, false, wallets.holderOf(key).orElse(null), key::equals);
        }
    }

    private static boolean isWanted(HttpServerRequest request) {
        boolean isWanted =
                PreferHeader.value(request, "names").filter("distinct"::equals).isPresent();
        if (isWanted) {
            PreferHeader.confirm(request, "names=distinct");
        }
        return isWanted;
    }

    /**
     * Compares a name with all that the caller can see.
     *
     * @param mayShareLabel whether it may equal a label. Two customers can have one name if references tell them apart
     * @param self the wallet that the name stands for, if it exists
     * @param isOwn whether the name stands for an address
     */
    private void check(String name, boolean mayShareLabel, @Nullable WalletId self, Predicate<PublicKey> isOwn) {
        NameLook look = NameLook.of(name);
        if (look.text().isEmpty() || ADDRESS.matcher(look.text()).matches()) {
            throw taken(name, look.text().isEmpty() ? "an empty name" : "an address");
        }
        WalletScope scope = caller.scope();
        wallets.forEachName((id, other) -> {
            if (id.equals(self) || !scope.permits(id.value())) {
                return;
            }
            boolean isShared = mayShareLabel && other.label().equals(name);
            if (look.text().equals(id.value())
                    || looksLike(look, other.reference())
                    || (!isShared && looksLike(look, other.label()))) {
                throw taken(
                        name,
                        "the wallet '" + other.label() + "' ("
                                + Optional.ofNullable(other.reference()).orElse(id.value()) + ")");
            }
        });
        for (Contact contact : scope.isLimited() ? List.<Contact>of() : contacts.list()) {
            if (looksLike(look, contact.name()) && !isOwn.test(contact.key())) {
                throw taken(name, "the contact '" + contact.name() + "'");
            }
        }
    }

    private static boolean looksLike(NameLook look, @Nullable String other) {
        return other != null && look.equals(NameLook.of(other));
    }

    /** An enroller may not read the names of others. */
    private ProblemException taken(String name, String other) {
        String shown = caller.has(Role.READER) ? other : "another name";
        return new ProblemException(
                WalletProblem.NAME_TAKEN, "the name '" + name + "' can be taken for " + shown + ": choose another one");
    }
}
