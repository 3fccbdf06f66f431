package dev.rensa.cli.command;

import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.ProgressLine;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.view.CustomerCard;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Function;

/**
 * The CSV file that gets the codes of new cards. The wallet service shows a code only once. So a row is begun before its
 * card is created, and an unfinished last row names the one card whose code an interruption may have lost.
 */
final class CardFile {

    private static final String HEADINGS = "\uFEFFcustomer,name,code,link\r\n";
    private static final String END = "\r\n";

    private final Path file;
    private final Function<CustomerCard, Optional<URI>> links;

    private CardFile(Path file, Function<CustomerCard, Optional<URI>> links) {
        this.file = file;
        this.links = links;
    }

    /**
     * Refuses a file that cannot be written, or has anything else than cards.
     *
     * @param links gives the address of a card's page
     */
    static CardFile checked(Path file, Function<CustomerCard, Optional<URI>> links) {
        UserFiles.requireWritable(file);
        CardFile cards = new CardFile(file, links);
        String content = new String(cards.content(), StandardCharsets.UTF_8);
        if (!content.isEmpty() && !content.startsWith(HEADINGS)) {
            throw CommandFailure.usage(
                    file + " exists, and is no table of cards as this command writes it. Name a new file.");
        }
        return cards;
    }

    /** Gives a card to each wallet that never had one, and returns their number. */
    int giveTo(Collection<RensaWallet> wallets, WalletSession session) {
        if (Files.exists(file)) {
            UserFiles.hideFromGit(file);
        } else {
            UserFiles.createSecret(file);
        }
        int given = 0;
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.APPEND);
                ProgressLine progress = session.terminal().progress("Creating cards")) {
            given += finishLastRow(out, wallets, session);
            for (RensaWallet wallet : wallets) {
                if (session.rensa().cards().list(wallet.id()).isEmpty()) {
                    append(out, beginningOf(wallet));
                    append(out, endOf(session.rensa().cards().create(wallet.id())));
                    progress.show("Created " + Display.count(++given, "card"));
                }
            }
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitStatus.OUTPUT_LOST,
                    Terminal.OUTPUT_LOST,
                    file + " cannot be written: " + e.getMessage()
                            + ". Nothing was issued. Repeat the command to go on.");
        }
        session.terminal()
                .say("Added " + Display.count(given, "card") + " to " + file
                        + ". Whoever has a code can spend its points.");
        if (given < wallets.size()) {
            session.terminal()
                    .say(Display.count(wallets.size() - given, "customer") + " had a card before. "
                            + session.terminal().command("card lost") + " replaces one whose code is lost.");
        }
        return given;
    }

    /** Replaces the card that may have been created for an unfinished row. */
    private int finishLastRow(FileChannel out, Collection<RensaWallet> wallets, WalletSession session)
            throws IOException {
        byte[] content = content();
        int finished = new String(content, StandardCharsets.ISO_8859_1).lastIndexOf('\n') + 1;
        String begun = new String(content, finished, content.length - finished, StandardCharsets.UTF_8);
        Optional<RensaWallet> owner = wallets.stream()
                .filter(wallet -> begun.startsWith(cell(NameBook.of(wallet)) + ","))
                .findFirst();
        // The row stays as the sign of a lost code until its card has stopped.
        Optional<CustomerCard> card =
                owner.map(wallet -> session.rensa().cards().replaceLost(wallet.id()));
        if (card.isPresent()) {
            int named = (cell(NameBook.of(owner.get())) + ",").getBytes(StandardCharsets.UTF_8).length;
            out.truncate(finished + named);
            append(out, cell(owner.get().label()) + "," + endOf(card.get()));
            return 1;
        }
        out.truncate(finished);
        if (finished == 0) {
            append(out, HEADINGS);
        }
        return 0;
    }

    private static String beginningOf(RensaWallet wallet) {
        return cell(NameBook.of(wallet)) + "," + cell(wallet.label()) + ",";
    }

    private String endOf(CustomerCard card) {
        return cell(card.code().orElseThrow()) + ","
                + cell(links.apply(card).map(URI::toString).orElse("")) + END;
    }

    /** An apostrophe keeps spreadsheets from taking a name for a formula. */
    private static String cell(String text) {
        return "\"" + (text.matches("(?s)\\s*[-=+@＝＋－＠].*") ? "'" : "") + text.replace("\"", "\"\"") + "\"";
    }

    private static void append(FileChannel out, String text) throws IOException {
        ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
        while (bytes.hasRemaining()) {
            out.write(bytes);
        }
        out.force(false);
    }

    private byte[] content() {
        try {
            return Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
        } catch (IOException e) {
            throw CommandFailure.usage(file + " cannot be read. Name a new file.");
        }
    }
}
