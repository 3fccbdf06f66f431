package dev.rensa.wallet.payment;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.protocol.money.Amount;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.policy.Quota;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Acceptance;
import dev.rensa.wallet.transfer.writer.WriterTimeoutException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The wallet with the development network's public funds, and its quotas. Thread-safe. */
public final class Faucet {

    private final Wallets wallets;
    private final Nodes nodes;
    private final TransferSubmitter transfers;
    private final boolean enabled;
    private final Amount maximum;
    private final Quota recipients;
    private final Quota clients;
    private volatile @Nullable Wallet wallet;

    /**
     * Creates a faucet.
     *
     * @param maximum most that one request gets
     * @param recipients mon for each recipient
     * @param clients requests of each client
     */
    public Faucet(
            Wallets wallets,
            Nodes nodes,
            TransferSubmitter transfers,
            boolean enabled,
            Amount maximum,
            Quota recipients,
            Quota clients) {
        this.transfers = transfers;
        this.wallets = wallets;
        this.nodes = nodes;
        this.enabled = enabled;
        this.maximum = maximum;
        this.recipients = recipients;
        this.clients = clients;
    }

    /**
     * Sends coins, and counts them against the quotas unless the request is repeated.
     *
     * @param transfer prepares the transfer from {@link #requireWallet()}
     */
    public Acceptance send(
            String client,
            PublicKey recipient,
            Amount amount,
            @Nullable String idempotencyKey,
            Supplier<PreparedTransfer> transfer) {
        if (transfers.isRepeated(nodes.requireNetwork().hash(), requireWallet().id(), idempotencyKey)) {
            return transfers.accept(transfer.get());
        }
        take(client, recipient, amount);
        try {
            Acceptance acceptance = transfers.accept(transfer.get());
            if (acceptance.replayed()) {
                giveBack(client, recipient, amount);
            }
            return acceptance;
        } catch (DatabaseException | WriterTimeoutException e) {
            // The transfer may still have been paid.
            throw e;
        } catch (RuntimeException e) {
            giveBack(client, recipient, amount);
            throw e;
        }
    }

    /** Counts a request, or refuses it. */
    private void take(String client, PublicKey recipient, Amount amount) {
        if (maximum.isLessThan(amount)) {
            throw new ProblemException(WalletProblem.FAUCET_LIMIT
                    .problem("the limit per request is " + Amount.inWords(maximum.mon())
                            + " (rensa.wallet.faucet.max-amount), but the request is for "
                            + Amount.inWords(amount.mon()))
                    .withLimit(amount.mon(), maximum.mon()));
        }
        if (!clients.take(client, 1)) {
            throw new ProblemException(
                    WalletProblem.FAUCET_CLIENT_LIMIT,
                    "this client has reached the limit of " + clients.limit()
                            + " requests per hour (rensa.wallet.faucet.client-per-hour): try again later");
        }
        if (!recipients.take(recipient.toHex(), amount.mon())) {
            clients.giveBack(client, 1);
            throw new ProblemException(WalletProblem.FAUCET_RECIPIENT_LIMIT
                    .problem("this recipient would get more than " + Amount.inWords(recipients.limit())
                            + " within a day (rensa.wallet.faucet.recipient-per-day): ask for less, or later")
                    .withLimit(amount.mon(), recipients.limit()));
        }
    }

    /** Called after the content of the database was replaced. */
    public void forget() {
        wallet = null;
    }

    /** Refunds the quota of a request that paid nothing. */
    private void giveBack(String client, PublicKey recipient, Amount amount) {
        clients.giveBack(client, 1);
        recipients.giveBack(recipient.toHex(), amount.mon());
    }

    /** The faucet's wallet. Refuses the request if there is none. */
    public Wallet requireWallet() {
        return wallet().orElseThrow(() -> new ProblemException(
                WalletProblem.FAUCET_OFF,
                "the faucet is available only on the development network, with rensa.wallet.faucet.enabled=true"));
    }

    /** The faucet's wallet; empty when it is switched off, or the network is not the development network. */
    public Optional<Wallet> wallet() {
        if (!enabled || !nodes.network().map(Network::development).orElse(false)) {
            return Optional.empty();
        }
        Wallet known = wallet;
        if (known == null) {
            try (Mnemonic mnemonic = Mnemonic.parse(DevelopmentGenesis.FAUCET_MNEMONIC)) {
                known = wallets.ensure(WalletId.FAUCET, "Faucet of the development network", mnemonic);
                wallet = known;
            }
        }
        return Optional.of(known);
    }
}
