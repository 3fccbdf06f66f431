package dev.rensa.wallet.web;

import io.quarkus.qute.i18n.Message;
import io.quarkus.qute.i18n.MessageBundle;

/**
 * Texts about payouts.
 * Japanese is in {@code messages/bulk_ja.properties}.
 */
@MessageBundle("bulk")
public interface PayoutTexts {

    @Message("Payouts")
    String payouts();

    @Message("Pay many")
    String payMany();

    @Message("Paste a table or choose a file. The payments are accepted only if every line is valid.")
    String payoutHelp();

    @Message("File (CSV or Excel)")
    String payoutFile();

    @Message("Or paste a table")
    String payoutText();

    @Message("One payment per line: name or address, coins, memo. An optional heading line can name the columns: "
            + "recipient, coins, memo, and amount or fee in mon.")
    String payoutTextHint();

    @Message("%1 payments")
    String payoutLines();

    @Message("%1 payments, %2 including fees")
    String payoutSum();

    @Message("Choose a file or paste a table.")
    String payoutMissing();

    @Message("The heading line needs the column recipient, and either coins or amount.")
    String payoutColumns();

    @Message("The heading line names a column twice.")
    String payoutColumnTwice();

    @Message("The table has no payments.")
    String payoutNoLines();

    @Message("The limit is 2 MiB or 10,000 lines. Split the table.")
    String payoutTooLong();

    @Message("Line %1 names the unknown column %2. Use recipient, coins, amount, memo and fee.")
    String payoutColumnUnknown();

    @Message("The cells of line %1 are ambiguous. Write decimals with a point, quote cells that contain a comma, "
            + "or add a heading line.")
    String payoutCells();

    @Message("Line %1 is a payment above the line that names the columns. Move that line to the top.")
    String payoutAbove();

    @Message("The quotes of the cell that begins in line %1 do not match.")
    String payoutQuotes();

    @Message("Line %1 has no amount.")
    String payoutAmountMissing();

    @Message("Line %1: %2 is not an amount.")
    String payoutWrong();

    @Message("Line %1: %2 can mean thousands or decimals. Write it like 1000 or like 1.0.")
    String payoutEither();

    @Message("Line %1: %2 has decimals, but amount and fee count whole mon. For coins, name the column coins.")
    String payoutDecimals();

    @Message(
            "Line %1: the unit %2 is not certain, because the coin of this network is %3. Write plain numbers in the column coins.")
    String payoutUnit();

    @Message("The total in line %1 is not the sum of the payments, %2.")
    String payoutTotalWrong();

    @Message("This workbook has an old format or a password. Save it as .xlsx or CSV and choose that file.")
    String payoutWorkbook();

    @Message("This file is not in UTF-8. Choose its encoding, then check the memos.")
    String payoutEncodingUnknown();

    @Message("Encoding of the file")
    String payoutEncoding();

    @Message("Choose one")
    String payoutEncodingChoose();

    @Message("Pay all of these?")
    String payoutConfirm();

    @Message("Pay all")
    String payoutPay();

    @Message("Review")
    String payoutReview();

    @Message("Payout accepted.")
    String payoutAccepted();

    @Message("The result of a payout is unknown.")
    String payoutUnfinished();

    @Message("No payouts yet.")
    String payoutsEmpty();

    @Message("Earlier payouts")
    String payoutEarlier();

    @Message("Total with fees")
    String payoutTotal();

    @Message("Status")
    String payoutState();

    @Message("Line by line")
    String payoutReport();

    @Message("Aiko, 1.5, November")
    String payoutExample();

    @Message("%1 payment")
    String payoutLinesOne();

    @Message("%1 payment, %2 including the fee")
    String payoutSumOne();

    @Message("%1 lines have problems. Fix them to continue.")
    String payoutProblems();

    @Message("%1 line has a problem. Fix it to continue.")
    String payoutProblemsOne();

    @Message("and %1 more")
    String payoutRest();
}
