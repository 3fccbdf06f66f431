package dev.rensa.cli.command.shop;

import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.request.NewWallet;
import java.text.Normalizer;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the references by which a table names its customers. */
public final class CustomerReferences {

    /** What a spreadsheet makes of a long number. Many customers then have the same one. */
    private static final Pattern SHORTENED = Pattern.compile("[0-9]([.,][0-9]+)?[eE]\\+[0-9]+");

    /** What people and programs write for a missing number. All customers without one would share a wallet. */
    private static final Pattern PLACEHOLDER = Pattern.compile(
            "(?iu)n/?a|nan|null|none|nil|undefined|unknown|true|false|なし|無し|不明|未定|未登録|[\\p{P}\\p{S}ー]+");

    /** A number with a decimal or with groups. Nobody would find the customer by it. */
    private static final Pattern FORMATTED = Pattern.compile("[0-9]+\\.00?|[0-9]{1,3}([,\u00a0\u202f][0-9]{3})+");

    private CustomerReferences() {}

    /** Refuses an address, a placeholder, and a number that a spreadsheet has changed. */
    public static void requireUsable(String reference, WalletSession session) {
        String plain = plain(reference);
        if (SHORTENED.matcher(plain).matches()) {
            throw CommandFailure.usage(
                    "A spreadsheet has shortened the number " + reference + ". Export the column as text.");
        }
        if (FORMATTED.matcher(reference).matches()
                && session.rensa().wallets().find(reference).isEmpty()) {
            throw CommandFailure.usage(
                    "The customer " + reference + " is written like an amount. Export the column as text.");
        }
        if (PLACEHOLDER.matcher(plain).matches()
                && session.rensa().wallets().find(reference).isEmpty()) {
            throw CommandFailure.usage(
                    "'" + reference + "' stands for a missing value. Give the customer a number, or remove the line.");
        }
        if (NameBook.isAddress(reference)) {
            throw CommandFailure.usage("A customer needs a number or a name. "
                    + session.terminal().command("payout") + " pays addresses.");
        }
    }

    /** Groups of references that differ only in width, dashes, case or leading zeros. */
    public static List<List<String>> lookAlikes(Collection<String> references) {
        Map<String, List<String>> groups = references.stream()
                .collect(Collectors.groupingBy(
                        each -> NameBook.narrow(each).toLowerCase(Locale.ROOT).replaceFirst("^0+(?=[0-9])", ""),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return groups.values().stream().filter(group -> group.size() > 1).toList();
    }

    /** The reference of an existing wallet that is this one in upper or in lower case. */
    public static Optional<String> inOtherCase(String reference, WalletSession session) {
        return Stream.of(reference.toUpperCase(Locale.ROOT), reference.toLowerCase(Locale.ROOT))
                .filter(other -> !other.equals(reference) && other.length() <= reference.length())
                .filter(other -> session.rensa().wallets().find(other).isPresent())
                .findFirst();
    }

    private static String plain(String reference) {
        return Normalizer.normalize(reference, Normalizer.Form.NFKC);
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
