package dev.rensa.wallet.api;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.request.RequestBodies;
import dev.rensa.wallet.api.request.RequestReader;
import dev.rensa.wallet.api.view.Presenter;
import dev.rensa.wallet.api.view.Views;
import dev.rensa.wallet.key.Wallets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** Makes the kind of wallet that a request asks for. */
final class WalletMaker {

    private static final int DEFAULT_WORDS = 12;

    private final Wallets wallets;
    private final Presenter presenter;

    WalletMaker(Wallets wallets, Presenter presenter) {
        this.wallets = wallets;
        this.presenter = presenter;
    }

    Views.WalletView make(String label, RequestBodies.NewWallet request, Wallets.WriteScope scope) {
        List<String> addresses = request.addresses();
        if (addresses != null) {
            return watch(label, request, addresses, scope);
        }
        char[] passphrase = Objects.requireNonNullElse(request.passphrase(), "").toCharArray();
        try {
            return make(label, request, passphrase, scope);
        } finally {
            Arrays.fill(passphrase, '\0');
        }
    }

    private Views.WalletView make(
            String label, RequestBodies.NewWallet request, char[] passphrase, Wallets.WriteScope scope) {
        String words = request.mnemonic();
        if (words != null) {
            if (request.words() != null) {
                throw ProblemException.malformed("the field `words` cannot be combined with `mnemonic`");
            }
            try (Mnemonic mnemonic = Mnemonic.parse(words)) {
                return presenter.wallet(wallets.importMnemonic(label, mnemonic, passphrase, scope), (String) null);
            }
        }
        int count = request.words() == null ? DEFAULT_WORDS : request.words();
        Wallets.Created created = wallets.create(label, count, passphrase, scope);
        try (Mnemonic mnemonic = created.mnemonic()) {
            return presenter.wallet(created.wallet(), mnemonic.words());
        }
    }

    private Views.WalletView watch(
            String label, RequestBodies.NewWallet request, List<String> addresses, Wallets.WriteScope scope) {
        if (request.mnemonic() != null || request.words() != null || request.passphrase() != null) {
            throw ProblemException.malformed("a wallet with `addresses` is watch-only: omit the mnemonic's fields");
        }

        List<PublicKey> keys = addresses.stream()
                .map(address -> RequestReader.address(address, "addresses", presenter.prefix()))
                .distinct()
                .toList();
        return presenter.wallet(wallets.watch(label, keys, scope), (String) null);
    }
}
