package dev.rensa.wallet.shop.api;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.ApiKey;
import dev.rensa.wallet.access.Role;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.wallet.CustomerDesk;
import dev.rensa.wallet.api.wallet.WalletBodies;
import dev.rensa.wallet.api.wallet.WalletPresenter;
import dev.rensa.wallet.api.wallet.WalletViews;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TypedReference;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletExistsException;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.WalletName;
import dev.rensa.wallet.key.WalletQuery;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.shop.card.CardStore;
import dev.rensa.wallet.shop.customer.Admissions;
import dev.rensa.wallet.shop.customer.BusinessWallets;
import dev.rensa.wallet.shop.customer.Customers;
import dev.rensa.wallet.shop.customer.ErasedCustomers;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.Response;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Answers requests for the wallets of customers, whose words nobody sees or chooses. */
@Singleton
final class Enrolments implements CustomerDesk {

    private final Wallets wallets;
    private final Customers customers;
    private final ErasedCustomers erased;
    private final BusinessWallets businesses;
    private final Admissions admissions;
    private final CardStore cards;
    private final Caller caller;
    private final WalletPresenter presenter;
    private final Clock clock;

    Enrolments(
            Wallets wallets,
            Customers customers,
            ErasedCustomers erased,
            BusinessWallets businesses,
            Admissions admissions,
            CardStore cards,
            Caller caller,
            WalletPresenter presenter,
            Clock clock) {
        this.wallets = wallets;
        this.customers = customers;
        this.erased = erased;
        this.businesses = businesses;
        this.admissions = admissions;
        this.cards = cards;
        this.caller = caller;
        this.presenter = presenter;
        this.clock = clock;
    }

    @Override
    public void revokeCards(WalletId wallet) {
        cards.revokeAll(wallet, clock.millis());
    }

    @Override
    public boolean bringBack(WalletName name, String reference) {
        return customers.bringBack(name, reference, caller.actor());
    }

    @Override
    public List<String> spellingsOf(TypedReference reference, char[] passphrase) {
        return customers.spellingsOf(reference, passphrase);
    }

    @Override
    public boolean isEnrolled(WalletId wallet) {
        return cards.isEnrolled(wallet);
    }

    @Override
    public PublicKey keyOf(String reference) {
        return customers.keyOf(reference, Customers.Origin.ADMINISTRATOR);
    }

    @Override
    public boolean isVacant(String reference) {
        return erased.isVacant(reference);
    }

    @Override
    public boolean wasErased(String reference) {
        return erased.wasErased(reference);
    }

    @Override
    public Optional<String> otherSpelling(String reference, List<String> inTable) {
        return erased.otherSpelling(reference, inTable);
    }

    @Override
    public Map<String, PublicKey> erasedAndPaid(
            Account issuer, String idempotencyKey, List<String> lines, Set<String> references) {
        return erased.paidBy(issuer, idempotencyKey, lines, references);
    }

    @Override
    public boolean isOpenToEnrollers(WalletId wallet) {
        return cards.isOpenToEnrollers(wallet);
    }

    @Override
    public boolean hasTill(Wallet wallet) {
        return businesses.hasTill(wallet);
    }

    @Override
    public Response answer(WalletBodies.NewWallet request) {
        if (Stream.of(request.mnemonic(), request.words(), request.passphrase(), request.addresses())
                .anyMatch(Objects::nonNull)) {
            throw caller.has(Role.ADMIN)
                    ? ProblemException.malformed("a customer has only `label` and `reference`")
                    : new ProblemException(
                            WalletProblem.ROLE_MISSING, "an enroller may give only `label` and `reference`");
        }
        return repeated(request).orElseGet(() -> {
            try {
                Customers.Enrolled made = customers.enrol(
                        new WalletName(request.label().strip(), request.reference()),
                        caller.has(Role.ADMIN) ? Customers.Origin.ADMINISTRATOR : Customers.Origin.ENROLLER,
                        caller.actor());
                WalletViews.WalletView view = admitted(made.wallet());
                return Response.status(Response.Status.CREATED)
                        .entity(made.returned() ? view.asReturned() : view)
                        .build();
            } catch (WalletExistsException e) {
                // The same request may have run at the same time.
                return repeated(request).orElseThrow(() -> e);
            }
        });
    }

    private Optional<Response> repeated(WalletBodies.NewWallet request) {
        return Optional.ofNullable(request.reference())
                .flatMap(reference -> wallets.list(WalletQuery.ofReference(reference)).stream()
                        .findFirst())
                .map(wallet -> {
                    requireUsable(wallet);
                    WalletViews.WalletView view = admitted(wallet);
                    return Response.ok(cards.hasReturned(wallet.id()) ? view.asReturned() : view)
                            .build();
                });
    }

    private void requireUsable(Wallet wallet) {
        if (caller.has(Role.ADMIN)) {
            // An enroller may have a card for it, and could spend a balance that is moved in.
            if (wallet.watchOnly() || cards.isEnrolled(wallet.id())) {
                throw new ProblemException(
                        WalletProblem.REFERENCE_TAKEN,
                        "wallet " + wallet.id() + " has this reference, and "
                                + (wallet.watchOnly() ? "is watch-only" : "an enroller has created it"));
            }
        } else if (!cards.isOpenToEnrollers(wallet.id())) {
            throw new ProblemException(
                    WalletProblem.REFERENCE_TAKEN,
                    "a wallet that no enroller has created has this reference. An administrator can permit"
                            + " enrollers to serve it");
        }
    }

    /** A repetition admits too, because the first request may have ended after it had stored the wallet. */
    private WalletViews.WalletView admitted(Wallet wallet) {
        for (AssetId asset : caller.key().map(ApiKey::admits).orElse(List.of())) {
            admissions.admit(wallet, asset, caller.actor());
        }
        return presenter.wallet(wallet, (String) null);
    }
}
