package dev.rensa.cli.command;

import dev.rensa.cli.session.NodeSession;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.joint.JointAccount;
import dev.rensa.client.joint.JointLedger;
import dev.rensa.client.joint.OpenProposals;
import dev.rensa.client.joint.OpenProposals.Standing;
import dev.rensa.client.joint.Proposal;
import dev.rensa.client.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Connects the files of proposals with the nodes' queue, for a signer without a wallet service. */
final class JointQueue {

    /** How much of its digest is in the name of a saved proposal. */
    private static final int NAME_BYTES = 6;

    private final NodeSession session;
    private final Terminal terminal;
    private final JointAccount account;

    JointQueue(AccountFile file, NodeSession session) {
        this.session = session;
        this.terminal = session.terminal();
        this.account = file.read(terminal);
    }

    void list(@Nullable Path folder) throws IOException {
        OpenProposals open = ask(ledger -> ledger.open(account));
        open.account().describe().forEach(terminal::say);
        List<JsonObject> listed = new ArrayList<>();
        for (Proposal proposal : open.proposals()) {
            terminal.say("");
            proposal.describe().forEach(terminal::say);
            terminal.say(sentence(open.standingOf(proposal), proposal));
            Path file = folder == null ? null : save(proposal, folder);
            listed.add(json(proposal, open, file));
        }
        open.unreadableNonces()
                .forEach(nonce -> terminal.say("This program cannot show a proposal with the nonce " + nonce + "."));
        if (listed.isEmpty() && open.unreadableNonces().isEmpty()) {
            terminal.say("The queue has no open proposal.");
        }
        terminal.result(AccountFile.json(open.account())
                .with("nextNonce", open.nextNonce())
                .with("proposals", listed)
                .with("unreadableNonces", open.unreadableNonces()));
    }

    /** A file from an earlier call keeps its signatures. */
    private Path save(Proposal proposal, Path folder) throws IOException {
        Path file = Files.createDirectories(folder)
                .resolve(proposal.nonce() + "-" + HexFormat.of().formatHex(proposal.digest(), 0, NAME_BYTES) + ".json");
        if (Files.exists(file)) {
            AccountFile.update(file, proposal);
        } else {
            AccountFile.create(file, proposal.toJson());
        }
        terminal.say("It is in " + file + ".");
        return file;
    }

    void check(List<Path> files) {
        List<Proposal> proposals = files.stream()
                .map(file -> AccountFile.read(account, file, terminal))
                .toList();
        OpenProposals open = ask(ledger -> ledger.open(account));
        List<JsonObject> listed = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            Proposal proposal = proposals.get(i);
            terminal.say(files.get(i) + ": " + sentence(open.standingOf(proposal), proposal));
            listed.add(json(proposal, open, files.get(i)));
        }
        terminal.result(JsonObject.EMPTY.with("proposals", listed));
    }

    /** Returns the proposal with all known signatures, which its file then has too. */
    Proposal share(Path file) throws IOException {
        Proposal proposal = AccountFile.read(account, file, terminal);
        Standing standing = ask(ledger -> ledger.open(account)).standingOf(proposal);
        if (standing != Standing.OPEN) {
            terminal.note(file + ": " + sentence(standing, proposal));
        }
        // Repeating the command that has submitted it must tell the outcome.
        return standing == Standing.NONCE_USED && proposal.missing() == 0
                ? proposal
                : AccountFile.update(file, ask(ledger -> ledger.share(proposal)));
    }

    private <T> T ask(Function<JointLedger, T> call) {
        return session.reach().getFirst().withJointLedger(call);
    }

    private static JsonObject json(Proposal proposal, OpenProposals open, @Nullable Path file) {
        String code = open.standingOf(proposal).name().toLowerCase(Locale.ROOT).replace('_', '-');
        return AccountFile.json(proposal).with("standing", code).with("file", file == null ? null : file.toString());
    }

    private static String sentence(Standing standing, Proposal proposal) {
        return switch (standing) {
            case OPEN -> "It is open.";
            case RIVAL ->
                "It is open, but another proposal has the nonce " + proposal.nonce() + " too. Only one is carried out.";
            case BEHIND_CHANGE ->
                "It is open, but a change of the signers comes first. After that change it is never carried out.";
            case LATE -> "Its deadline has passed, so it is never carried out.";
            case OTHER_SIGNERS -> "Its signers are not the account's present ones, so it cannot be carried out.";
            case NONCE_USED ->
                "It has ended, because its nonce is used. `joint submit` proves whether it was carried out.";
        };
    }
}
