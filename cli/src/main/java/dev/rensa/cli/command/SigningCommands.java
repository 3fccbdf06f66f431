package dev.rensa.cli.command;

import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.client.TreasuryDesk;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.TreasuryProposal;
import dev.rensa.client.view.TreasurySigner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The proposals of the wallets' joint accounts, and a member's decisions about them. */
@Command(name = "proposal", description = "Read, sign and decline the proposals of a wallet's joint accounts.")
public final class SigningCommands {

    private static final String DIGEST = "the proposal's digest, or at least 8 of its first digits";
    private static final String ASKS = "It shows the proposal and asks first, unless you add --yes.";
    private static final String DECLINE = "for the proposal's cancellation";
    private static final int MAX_SIGNATURE_BYTES = 6_000;

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(250);

    private SigningCommands() {}

    @Command(
            name = "list",
            description = "List the open proposals.",
            footer = {"proposal list", "proposal list --ended"})
    static void list(
            @Option(names = "--ended", description = "list the others instead") boolean ended,
            @Mixin TreasuryChoice choice,
            @Mixin Listing listing,
            @Mixin WalletSession session) {
        List<TreasuryProposal> proposals =
                listing.take(choice.desks(session).flatMap(desk -> (ended ? desk.ended() : desk.open()).all()));
        TextTable table =
                new TextTable(2).row("ACCOUNT", "WALLET", "NONCE", "WHAT", "STATE", "SIGNED BY", "WARNINGS", "DIGEST");
        for (TreasuryProposal each : proposals) {
            table.row(
                    each.json().text("accountName"),
                    NameBook.of(session.rensa().wallets().get(each.walletId())),
                    each.nonce(),
                    SigningText.summary(each),
                    each.json().text("state"),
                    SigningText.names(each.signers().stream()
                            .filter(TreasurySigner::hasSigned)
                            .toList()),
                    String.join(", ", each.warnings()),
                    each.digest());
        }
        listing.show("proposals", proposals.stream().map(TreasuryProposal::json).toList(), table, session.terminal());
    }

    @Command(
            name = "show",
            description = "Show what a proposal does, and who has signed it.",
            footer = {"proposal show 7c8b8d0f", "proposal show 7c8b8d0f --save-digest digest.bin"})
    static void show(
            @Parameters(paramLabel = "DIGEST", description = DIGEST) String digest,
            @Option(names = "--save-digest", paramLabel = "FILE", description = "write the 32 bytes that an HSM signs")
                    @Nullable
                    Path file,
            @Option(names = "--decline", description = "write those " + DECLINE) boolean declines,
            @Mixin TreasuryChoice choice,
            @Mixin WalletSession session) {
        TreasuryProposal proposal = file == null ? choice.proposal(digest, session) : choice.toSign(digest, session);
        if (file != null) {
            if (!declines) {
                SigningText.requireShown(proposal);
            }
            UserFiles.write(file, desk(proposal, session).bytesToSign(proposal.digest(), declines));
        }
        SigningText.tell(proposal, session);
    }

    @Command(
            name = "sign",
            description = {"Sign a proposal with the wallet's key. The last signature submits it.", ASKS},
            footer = "proposal sign 7c8b8d0f")
    static void sign(
            @Parameters(paramLabel = "DIGEST", description = DIGEST) String digest,
            @Mixin TreasuryChoice choice,
            @Mixin WalletSession session) {
        TreasuryProposal proposal = choice.toSign(digest, session);
        SigningText.requireShown(proposal);
        confirm(proposal, "Sign this? You cannot take a signature back.", session);
        SigningText.tellState(outcomeOf(desk(proposal, session).sign(proposal.digest()), session), session);
    }

    @Command(
            name = "decline",
            description = {"Sign the cancellation of a proposal and of its rivals.", ASKS},
            footer = "proposal decline 7c8b8d0f")
    static void decline(
            @Parameters(paramLabel = "DIGEST", description = DIGEST) String digest,
            @Mixin TreasuryChoice choice,
            @Mixin WalletSession session) {
        TreasuryProposal proposal = choice.toSign(digest, session);
        confirm(proposal, "Decline this and its rivals? They can be carried out until enough have declined.", session);
        SigningText.tellState(outcomeOf(desk(proposal, session).decline(proposal.digest()), session), session);
    }

    @Command(
            name = "attach",
            description = "Add the signature of an HSM, a key service or OpenSSL.",
            footer = "proposal attach 7c8b8d0f safe.sig")
    static void attach(
            @Parameters(index = "0", paramLabel = "DIGEST", description = DIGEST) String digest,
            @Parameters(index = "1", paramLabel = "FILE", description = "the signature") Path file,
            @Option(names = "--decline", description = "it is " + DECLINE) boolean declines,
            @Mixin TreasuryChoice choice,
            @Mixin WalletSession session) {
        byte[] signature = UserFiles.read(file, MAX_SIGNATURE_BYTES, session.terminal());
        TreasuryProposal proposal = choice.proposal(digest, session);
        TreasuryDesk desk = desk(proposal, session);
        TreasuryProposal signed = AccountFile.naming(file, () -> desk.attach(proposal.digest(), declines, signature));
        SigningText.tellState(outcomeOf(signed, session), session);
    }

    @Command(
            name = "discard",
            description = "Drop a proposal that no signer has signed.",
            footer = "proposal discard 7c8b8d0f")
    static void discard(
            @Parameters(paramLabel = "DIGEST", description = DIGEST) String digest,
            @Mixin TreasuryChoice choice,
            @Mixin WalletSession session) {
        TreasuryProposal proposal = choice.proposal(digest, session);
        SigningText.tellState(desk(proposal, session).discard(proposal.digest()), session);
    }

    @Command(
            name = "repeat",
            description = {"Propose again what has lost to a rival or to a change of the signers, and sign it.", ASKS},
            footer = "proposal repeat 7c8b8d0f")
    static void repeat(
            @Parameters(paramLabel = "DIGEST", description = DIGEST) String digest,
            @Mixin TreasuryChoice choice,
            @Mixin ProposalKey key,
            @Mixin WalletSession session) {
        TreasuryProposal proposal = choice.toSign(digest, session);
        SigningText.requireShown(proposal);
        confirm(proposal, "Propose and sign this again?", session);
        SigningText.tell(desk(proposal, session).repeat(proposal.digest(), key.text()), session);
    }

    /** Waits a while for the block if a proposal or its cancellation has all signatures and its turn. */
    private static TreasuryProposal outcomeOf(TreasuryProposal signed, WalletSession session) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        TreasuryProposal latest = signed;
        while (isOnItsWay(latest) && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(PAUSE.toNanos());
            latest = desk(signed, session).proposal(signed.digest());
        }
        return latest;
    }

    private static boolean isOnItsWay(TreasuryProposal proposal) {
        JsonObject json = proposal.json();
        long missing = json.object("policy").number("missing")
                + json.findObject("nextPolicy")
                        .map(next -> next.number("missing"))
                        .orElse(0L);
        return proposal.state() == TreasuryProposal.State.OPEN
                && (missing == 0 || json.number("missingDeclines") == 0)
                && proposal.refusalCode().isEmpty()
                && !proposal.warnings().contains("waits");
    }

    private static void confirm(TreasuryProposal proposal, String question, WalletSession session) {
        new SigningText(proposal, session).lines().forEach(session.terminal()::note);
        session.terminal().confirm(question);
    }

    private static TreasuryDesk desk(TreasuryProposal proposal, WalletSession session) {
        return TreasuryChoice.desk(proposal.walletId(), session);
    }
}
