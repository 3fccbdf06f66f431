package dev.rensa.cli.local.restore;

import dev.rensa.cli.local.ChainSwap;
import dev.rensa.cli.local.DurableFiles;
import dev.rensa.cli.local.HomeAccess;
import dev.rensa.cli.local.HomeProcesses;
import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.quorum.TrustedBlock;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The restore that the member with the longest backup has begun.
 *
 * @param value its trusted block, {@code HEIGHT:HASH:SLOT}
 */
public record AgreedRestore(String value) {

    private static final Pattern FORM = Pattern.compile("[1-9][0-9]{0,17}:[0-9a-f]{64}:[1-9][0-9]{9}0{6}");

    public AgreedRestore {
        if (!FORM.matcher(value).matches()) {
            throw CommandFailure.usage(
                    "--to takes the whole value HEIGHT:HASH:SLOT that the first restore has printed.");
        }
        // No node would start with it, and the folder would refuse every true value as an earlier one.
        Instant now = Instant.now();
        if (TrustedBlock.parse(value).orElseThrow().liesInFuture(now)) {
            throw CommandFailure.usage("The last number of --to is the time of the restore, but it lies in the future."
                    + " Ask for the line again, or correct this machine's clock, which shows " + now + ".");
        }
    }

    /**
     * Whether the folder has this restore already. Repeating it, or an earlier one, would delete the record of the votes
     * since then, and the validator could vote twice in a slot.
     */
    boolean isDone(NetworkHome home) throws IOException {
        String present = home.trustedBlock().orElse("");
        if (!present.equals(value) && slot(present) >= slot(value)) {
            throw CommandFailure.refused(
                    "later-restore",
                    "This folder has a later restore, " + present + ". The member with the longest backup must run"
                            + " ./rensa restore again, and send its new line to all.");
        }
        return present.equals(value);
    }

    /** For a member that has neither a chain nor a backup. Its node fetches all blocks from the others. */
    public void adopt(NetworkHome home, Terminal terminal) throws IOException {
        if (!home.hasGenesis()) {
            throw CommandFailure.usage(home.folder() + " holds no quorum network. Join it with ./rensa up --join.");
        }
        try (var _ = HomeAccess.lock(home, terminal)) {
            new HomeProcesses(home, terminal).requireNoOtherUser();
            ChainSwap.recover(home, terminal);
            if (!isDone(home)) {
                if (new HomeProcesses(home, terminal).anyRuns()
                        || !home.nodesWithChains().isEmpty()) {
                    throw CommandFailure.usage("Your node may have newer payments. Save them with ./rensa down and"
                            + " ./rensa node backup node-1 FOLDER, which creates the folder. Then run"
                            + " ./rensa restore FOLDER --to " + value);
                }
                requireOwnBlock(home);
                DurableFiles.write(home.trustedBlockFile(), value + "\n");
            }
        }
        terminal.result(report(terminal));
    }

    /** A trusted block without a slot is the operator's own knowledge. One with a slot may be another member's claim. */
    private void requireOwnBlock(NetworkHome home) throws IOException {
        TrustedBlock restored = TrustedBlock.parse(value).orElseThrow();
        Optional<TrustedBlock> lost = home.trustedBlock()
                .flatMap(TrustedBlock::parse)
                .filter(own -> own.slot() == 0)
                .filter(own -> own.height() > restored.height() || restored.excludes(own.height(), own.hash()));
        if (lost.isPresent()) {
            throw CommandFailure.refused(
                    "lost-history",
                    "That restore lacks your trusted block " + lost.get().height() + ", so the line may be an old one."
                            + " If all members give that block up, delete " + home.trustedBlockFile() + " and repeat.");
        }
    }

    JsonObject report(Terminal terminal) {
        terminal.say("This folder takes part in that restore. ./rensa up starts its node.");
        return JsonObject.EMPTY.with("code", "done").with("trustedBlock", value);
    }

    private static long slot(String trustedBlock) {
        return TrustedBlock.parse(trustedBlock).map(TrustedBlock::slot).orElse(0L);
    }
}
