package dev.rensa.cli.command.shop;

import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.request.NewWallet;
import java.util.regex.Pattern;

/** Checks the references by which a table names its customers. */
public final class CustomerReferences {

    /** What a spreadsheet makes of a long number. Many customers then have the same one. */
    private static final Pattern SHORTENED = Pattern.compile("[0-9]([.,][0-9]+)?[eE]\\+[0-9]+");

    /** A number with a decimal or with groups. Nobody would find the customer by it. */
    private static final Pattern FORMATTED = Pattern.compile("[0-9]+\\.00?|[0-9]{1,3}([,\u00a0\u202f][0-9]{3})+");

    private CustomerReferences() {}

    /** Refuses an address, and a number that a spreadsheet has changed. */
    public static void requireUsable(String reference, WalletSession session) {
        if (SHORTENED.matcher(reference).matches()) {
            throw CommandFailure.usage(
                    "A spreadsheet has shortened the number " + reference + ". Export the column as text.");
        }
        if (FORMATTED.matcher(reference).matches()
                && session.rensa().wallets().find(reference).isEmpty()) {
            throw CommandFailure.usage(
                    "The customer " + reference + " is written like an amount. Export the column as text.");
        }
        if (NameBook.isAddress(reference)) {
            throw CommandFailure.usage("A customer needs a number or a name. "
                    + session.terminal().command("payout") + " pays addresses.");
        }
    }

    /**
     * An enroller can have a card for a wallet that it has created, and could spend the balance. The service tells such
     * a wallet by refusing to repeat its creation. That request changes nothing.
     */
    public static void requireNotEnrolled(RensaWallet wallet, String reference, WalletSession session) {
        if (wallet.isWatchOnly()) {
            return;
        }
        try {
            var _ = session.rensa()
                    .wallets()
                    .create(NewWallet.labelled(wallet.label()).reference(reference));
        } catch (RefusalException e) {
            if (!e.code().equals("reference-taken")) {
                throw e;
            }
            throw CommandFailure.usage("An enroller has created the wallet " + reference + " (" + wallet.label()
                    + "), and may have a card for it. Remove the line. If it is the right customer, use "
                    + session.terminal().command("payout --issue") + ".");
        }
    }
}
