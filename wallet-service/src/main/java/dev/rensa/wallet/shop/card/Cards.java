package dev.rensa.wallet.shop.card;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.problem.WalletProblem;
import jakarta.inject.Singleton;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongToIntFunction;

/** Creates, finds and revokes cards. Every method that refuses throws a {@link ProblemException}. Thread-safe. */
@Singleton
public final class Cards {

    private static final int MAX_LISTED = 100;

    private final CardStore store;
    private final AuditLog audit;
    private final SecureRandom random;
    private final Clock clock;
    private final CardGuesses guesses = new CardGuesses();

    public Cards(CardStore store, AuditLog audit, SecureRandom random, Clock clock) {
        this.store = store;
        this.audit = audit;
        this.random = random;
        this.clock = clock;
    }

    /**
     * A new card with its secret, which is shown once.
     *
     * @param revoked the number of cards that it replaces
     */
    public record Issued(Card card, CardSecret secret, int revoked) {}

    /** Adds a card to a wallet that has keys. */
    public Issued create(WalletId wallet, String actor) {
        return issue(wallet, actor, "card-created", _ -> 0);
    }

    /** Revokes all cards of a wallet and creates a new one, atomically. */
    public Issued replaceAll(WalletId wallet, String actor) {
        return issue(wallet, actor, "cards-replaced", now -> store.revokeAll(wallet, now));
    }

    private Issued issue(WalletId wallet, String actor, String action, LongToIntFunction revoke) {
        CardSecret secret = CardSecret.generate(random);
        Card card = new Card(UUID.randomUUID().toString(), wallet, clock.millis(), null);
        AtomicInteger revoked = new AtomicInteger();
        audit.apply(actor, action, "new card " + card.id() + " of wallet " + wallet, () -> {
            revoked.set(revoke.applyAsInt(card.createdAtMillis()));
            store.add(card, secret.code().hash());
        });
        return new Issued(card, secret, revoked.get());
    }

    public void revoke(WalletId wallet, String id, String actor) {
        BooleanSupplier change = () -> store.revoke(wallet, id, clock.millis());
        if (!audit.apply(actor, "card-revoked", "card " + id + " of wallet " + wallet, change)) {
            throw new ProblemException(WalletProblem.UNKNOWN_CARD, "this wallet has no valid card with this id");
        }
    }

    public List<Card> list(WalletId wallet) {
        return store.list(wallet, MAX_LISTED);
    }

    /** The valid card that a caller presents. */
    public Card presented(CardCode code, String caller) {
        guesses.requireTurn(caller, clock.millis());
        Optional<Card> card = store.find(code.hash());
        if (card.isEmpty()) {
            guesses.count(caller, clock.millis());
            throw new ProblemException(
                    WalletProblem.UNKNOWN_CARD,
                    "this card is not known here. Check its number."
                            + " Another company's card needs a till that is connected to that company");
        }
        return valid(card);
    }

    /** The account from which such a card spends. */
    public Account holder(CardCode code, String caller) {
        guesses.requireTurn(caller, clock.millis());
        return store.holder(code.hash()).orElseGet(() -> {
            // This refuses with the reason, unless a restore has just brought the card back.
            var _ = presented(code, caller);
            return store.holder(code.hash()).orElseThrow();
        });
    }

    /** The same without a limit on guesses, so no answer to a caller may contain the result. */
    public Optional<Account> findHolder(CardCode code) {
        return store.holder(code.hash());
    }

    /** The valid card of a link. The rate limit for callers without a key slows guessing down. */
    public Card linked(CardSecret secret) {
        return valid(store.find(secret.code().hash()));
    }

    /** Whether a code is or was a card of a wallet. */
    public boolean belongsTo(CardCode code, WalletId wallet) {
        return store.find(code.hash())
                .filter(card -> card.wallet().equals(wallet))
                .isPresent();
    }

    private static Card valid(Optional<Card> found) {
        Card card = found.orElseThrow(
                () -> new ProblemException(WalletProblem.UNKNOWN_CARD, "this card is not known here"));
        if (card.revokedAtMillis() != null) {
            throw new ProblemException(
                    WalletProblem.CARD_REVOKED, "this card was revoked: ask whether the customer has a newer one");
        }
        return card;
    }
}
