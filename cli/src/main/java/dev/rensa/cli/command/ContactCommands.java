package dev.rensa.cli.command;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.view.SavedContact;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The address book. */
@Command(name = "contact", description = "Give names to the addresses of others.")
public final class ContactCommands {

    private ContactCommands() {}

    @Command(
            name = "add",
            description = {
                "Add a contact. With an approver's key, this also confirms it.",
                "It asks before it changes the address of one, unless you add --yes."
            },
            footer = "contact add roastery rns1p… --note \"beans, monthly\"")
    static void add(
            @Parameters(index = "0", paramLabel = "NAME", description = "its name") String written,
            @Parameters(index = "1", paramLabel = "ADDRESS", description = "its address") String address,
            @Option(names = "--note", paramLabel = "TEXT", description = "for your own use (default: the present one)")
                    @Nullable
                    String given,
            @Mixin WalletSession session) {
        String name = written.strip();
        if (session.names().wallets(name).stream()
                .anyMatch(wallet -> !wallet.address().equals(address))) {
            throw CommandFailure.usage("A wallet has the name '" + name + "'. Choose another one for the contact.");
        }
        session.names()
                .contact(name)
                .filter(old -> !old.address().equals(address))
                .ifPresent(old ->
                        session.terminal().confirm(name + " has the address " + old.address() + ". Replace it?"));
        String note = Optional.ofNullable(given)
                .or(() -> session.names().contact(name).map(SavedContact::note))
                .orElse("");
        session.terminal()
                .result(session.rensa()
                        .contacts()
                        .saveDistinct(name, address, note)
                        .json());
        session.terminal().say("Saved the contact " + name + ".");
    }

    @Command(name = "list", description = "List the contacts.", footer = "contact list")
    static void list(@Mixin Listing listing, @Mixin WalletSession session) {
        List<SavedContact> contacts = listing.take(session.rensa().contacts().list().stream());
        TextTable table = new TextTable().row("NAME", "ADDRESS", "NOTE");
        contacts.forEach(contact -> table.row(contact.name(), contact.address(), contact.note()));
        listing.show("contacts", contacts.stream().map(SavedContact::json).toList(), table, session.terminal());
    }

    @Command(name = "remove", description = "Delete a contact.", footer = "contact remove roastery")
    static void remove(
            @Parameters(paramLabel = "NAME", description = "its name") String name, @Mixin WalletSession session) {
        SavedContact contact = session.names()
                .contact(name)
                .orElseThrow(() -> new CommandFailure(
                        ExitStatus.USAGE,
                        "unknown-name",
                        "There is no contact '" + name + "'. "
                                + session.terminal().command("contact list") + " shows the names."));
        session.rensa().contacts().delete(contact.name());
        session.terminal().result(contact.json());
        session.terminal().say("Deleted the contact " + name + ", " + contact.address() + ".");
    }
}
