package dev.rensa.wallet.api.wallet;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.KeyExport;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletExistsException;
import dev.rensa.wallet.key.WalletName;
import dev.rensa.wallet.key.WalletQuery;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.seed.NewWallets;
import jakarta.ws.rs.core.Response;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes the kind of wallet that a request asks for. */
final class WalletMaker {

    private static final int DEFAULT_WORDS = 12;

    private final Wallets wallets;
    private final NewWallets fresh;
    private final Caller caller;
    private final CustomerDesk customers;
    private final WalletPresenter presenter;
    private final KeyExport export;

    WalletMaker(
            Wallets wallets,
            NewWallets fresh,
            CustomerDesk customers,
            WalletPresenter presenter,
            KeyExport export,
            Caller caller) {
        this.fresh = fresh;
        this.caller = caller;
        this.export = export;
        this.customers = customers;
        this.wallets = wallets;
        this.presenter = presenter;
    }

    /** A new wallet (201), or the one that an earlier request with the same reference made (200). */
    Response answer(WalletBodies.NewWallet request, Wallets.WriteScope scope) {
        requireOneKind(request);
        return repeated(request).orElseGet(() -> {
            try {
                WalletName name = new WalletName(request.label().strip(), request.reference());
                return Response.status(Response.Status.CREATED)
                        .entity(make(name, request, scope))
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
                    // The enroller may have a card for it, so it must not become a shop's wallet unnoticed.
                    if (customers.isEnrolled(wallet.id())) {
                        throw new ProblemException(
                                WalletProblem.REFERENCE_TAKEN,
                                "wallet " + wallet.id() + " has this reference, and an enroller has created it");
                    }
                    if (!fits(wallet, request)) {
                        throw new ProblemException(
                                WalletProblem.REFERENCE_TAKEN,
                                "wallet " + wallet.id() + " has this reference, but not the keys of this request");
                    }
                    return Response.ok(presenter.wallet(wallet, (String) null)).build();
                });
    }

    /** A client must not believe that it has imported words or addresses which the wallet does not have. */
    private boolean fits(Wallet wallet, WalletBodies.NewWallet request) {
        List<String> addresses = request.addresses();
        String words = request.mnemonic();
        if (addresses != null) {
            return wallet.watchOnly()
                    && Set.copyOf(keys(addresses))
                            .equals(wallet.accounts().stream().map(Account::key).collect(Collectors.toSet()));
        }
        if (words == null) {
            return !wallet.watchOnly();
        }
        char[] passphrase = Objects.requireNonNullElse(request.passphrase(), "").toCharArray();
        try (Mnemonic mnemonic = Mnemonic.parse(words)) {
            return wallets.holds(wallet, mnemonic, passphrase);
        } finally {
            Arrays.fill(passphrase, '\0');
        }
    }

    private static void requireOneKind(WalletBodies.NewWallet request) {
        if (request.addresses() != null
                && (request.mnemonic() != null || request.words() != null || request.passphrase() != null)) {
            throw ProblemException.malformed("a wallet with `addresses` is watch-only: omit the mnemonic's fields");
        }
        if (request.mnemonic() != null && request.words() != null) {
            throw ProblemException.malformed("the field `words` cannot be combined with `mnemonic`");
        }
    }

    private WalletViews.WalletView make(WalletName name, WalletBodies.NewWallet request, Wallets.WriteScope scope) {
        List<String> addresses = request.addresses();
        if (addresses != null) {
            return presenter.wallet(wallets.watch(name, keys(addresses), scope), (String) null);
        }
        char[] passphrase = Objects.requireNonNullElse(request.passphrase(), "").toCharArray();
        try {
            return make(name, request, passphrase, scope);
        } finally {
            Arrays.fill(passphrase, '\0');
        }
    }

    private WalletViews.WalletView make(
            WalletName name, WalletBodies.NewWallet request, char[] passphrase, Wallets.WriteScope scope) {
        String words = request.mnemonic();
        if (words != null) {
            try (Mnemonic mnemonic = Mnemonic.parse(words)) {
                return presenter.wallet(wallets.importMnemonic(name, mnemonic, passphrase, scope), (String) null);
            }
        }
        int count = request.words() == null ? DEFAULT_WORDS : request.words();
        String reference = name.reference();
        if (reference != null && customers.bringBack(name, reference)) {
            throw new WalletExistsException();
        }
        NewWallets.Made made = fresh.create(name, count, passphrase, caller.actor());
        try (Mnemonic mnemonic = made.words()) {
            WalletViews.WalletView view = presenter.wallet(made.wallet(), export.isAllowed() ? mnemonic.words() : null);
            return made.returned() ? view.asReturned() : view;
        }
    }

    private List<PublicKey> keys(List<String> addresses) {
        return addresses.stream()
                .map(address -> RequestReader.address(address, "addresses", presenter.prefix()))
                .distinct()
                .toList();
    }
}
