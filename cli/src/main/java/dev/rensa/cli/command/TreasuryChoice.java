package dev.rensa.cli.command;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.client.TreasuryDesk;
import dev.rensa.client.view.Treasury;
import dev.rensa.client.view.TreasuryProposal;
import dev.rensa.protocol.crypto.Hash;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Finds the joint account or the proposal that a command means. Several wallets of a service can have the same one. */
final class TreasuryChoice {

    /** Enough to tell honest proposals apart. A signer reads the proposal before signing it. */
    private static final int MIN_DIGITS = 8;

    /** How many ended proposals of a wallet a short digest is looked up in. */
    private static final int MAX_ENDED = 1_000;

    @Option(names = "--wallet", paramLabel = "WALLET", description = "the member's wallet, if several have the account")
    @Nullable
    String wallet;

    /** The joint accounts of the chosen wallet, or of all. */
    List<Treasury> all(WalletSession session) {
        return wallet == null
                ? session.rensa().treasuries()
                : session.names().wallet(wallet).treasuries().list();
    }

    /** The wallets that have these accounts. */
    Stream<TreasuryDesk> desks(WalletSession session) {
        return all(session).stream().map(Treasury::walletId).distinct().map(id -> desk(id, session));
    }

    static TreasuryDesk desk(String walletId, WalletSession session) {
        return session.rensa().wallets().get(walletId).treasuries();
    }

    Treasury treasury(String name, WalletSession session) {
        List<Treasury> found = all(session).stream()
                .filter(each ->
                        each.name().equalsIgnoreCase(name) || each.address().equals(name))
                .toList();
        return theOnly(found, "joint account '" + name + "'", "treasury list", session);
    }

    /** Takes a digest, or its beginning. */
    TreasuryProposal proposal(String digest, WalletSession session) {
        if (!digest.matches("[0-9a-f]{" + MIN_DIGITS + ",64}")) {
            throw CommandFailure.usage("Name a proposal by at least " + MIN_DIGITS + " digits of its digest.");
        }
        List<TreasuryProposal> found = desks(session)
                .flatMap(desk ->
                        Stream.concat(desk.open().all(), desk.ended().all().limit(MAX_ENDED)))
                .filter(each -> each.digest().startsWith(digest))
                .toList();
        if (found.stream().map(TreasuryProposal::digest).distinct().count() > 1) {
            throw CommandFailure.usage("Several digests begin with " + digest + ". Give more digits.");
        }
        // A proposal that ends between the two lists is in both.
        List<TreasuryProposal> byWallet = List.copyOf(found.stream()
                .collect(Collectors.toMap(TreasuryProposal::walletId, each -> each, (_, later) -> later))
                .values());
        return theOnly(byWallet, "proposal " + digest, "proposal list", session);
    }

    /** Takes a whole digest, because a short one could be imitated while nobody reads the proposal. */
    TreasuryProposal toSign(String digest, WalletSession session) {
        if (digest.length() < 2 * Hash.LENGTH && !session.terminal().isWatched()) {
            throw CommandFailure.usage("A script must name a proposal by all 64 digits of its digest.");
        }
        return proposal(digest, session);
    }

    private static <T> T theOnly(List<T> found, String what, String listing, WalletSession session) {
        if (found.isEmpty()) {
            throw new CommandFailure(
                    ExitStatus.USAGE,
                    "unknown-name",
                    "There is no " + what + ". " + session.terminal().command(listing) + " shows what there is.");
        }
        if (found.size() > 1) {
            throw CommandFailure.usage("Several wallets have the " + what + ". Choose yours with --wallet.");
        }
        return found.getFirst();
    }
}
