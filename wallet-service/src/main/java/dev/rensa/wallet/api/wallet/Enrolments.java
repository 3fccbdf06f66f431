package dev.rensa.wallet.api.wallet;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.card.CardStore;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletExistsException;
import dev.rensa.wallet.key.WalletName;
import dev.rensa.wallet.key.WalletQuery;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.problem.WalletProblem;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.Response;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates wallets for enrollers, who never see or choose their words. */
@Singleton
final class Enrolments {

    private static final int WORDS = 12;

    private final Wallets wallets;
    private final CardStore cards;
    private final AuditLog audit;
    private final WalletPresenter presenter;

    Enrolments(Wallets wallets, CardStore cards, AuditLog audit, WalletPresenter presenter) {
        this.wallets = wallets;
        this.cards = cards;
        this.audit = audit;
        this.presenter = presenter;
    }

    /** A new wallet (201), or the one that an enroller has created with the same reference (200). */
    Response answer(WalletBodies.NewWallet request, String actor) {
        if (Stream.of(request.mnemonic(), request.words(), request.passphrase(), request.addresses())
                .anyMatch(Objects::nonNull)) {
            throw new ProblemException(WalletProblem.ROLE_MISSING, "an enroller may give only `label` and `reference`");
        }
        return repeated(request).orElseGet(() -> {
            try {
                return Response.status(Response.Status.CREATED)
                        .entity(presenter.wallet(create(request, actor), (String) null))
                        .build();
            } catch (WalletExistsException e) {
                // The same request may have run at the same time.
                return repeated(request).orElseThrow(() -> e);
            }
        });
    }

    private Wallet create(WalletBodies.NewWallet request, String actor) {
        Wallets.Created created = wallets.create(
                new WalletName(request.label().strip(), request.reference()),
                WORDS,
                new char[0],
                (wallet, write) -> audit.apply(actor, "wallet-made", "wallet " + wallet.id(), () -> {
                    write.run();
                    cards.markEnrolled(wallet.id(), actor);
                }));
        created.mnemonic().close();
        return created.wallet();
    }

    private Optional<Response> repeated(WalletBodies.NewWallet request) {
        return Optional.ofNullable(request.reference())
                .flatMap(reference -> wallets.list(WalletQuery.ofReference(reference)).stream()
                        .findFirst())
                .map(wallet -> {
                    if (!cards.isEnrolled(wallet.id())) {
                        throw new ProblemException(
                                WalletProblem.REFERENCE_TAKEN,
                                "a wallet that no enroller has created has this reference");
                    }
                    return Response.ok(presenter.wallet(wallet, (String) null)).build();
                });
    }
}
