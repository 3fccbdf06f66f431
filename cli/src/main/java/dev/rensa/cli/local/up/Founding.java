package dev.rensa.cli.local.up;

import dev.rensa.cli.local.DurableFiles;
import dev.rensa.cli.local.ValidatorSecrets;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.member.InvalidMemberException;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.member.ValidatorKeyText;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.FaultTolerance;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The first {@code up --genesis} of a folder: decides whether it runs a founder's own validator. */
final class Founding {

    private static final int SHOWN_BALANCES = 20;

    private final Path document;
    private final UpOptions options;
    private final Terminal terminal;
    private final List<String> terms = new ArrayList<>();
    private boolean asks;

    Founding(Path document, UpOptions options, Terminal terminal) {
        this.document = document;
        this.options = options;
        this.terminal = terminal;
    }

    void addTo(StartPlan plan) throws IOException {
        Path listFile = document.resolveSibling("members.txt");
        Optional<String> list = DurableFiles.readValue(listFile);
        MemberList members = parse(list.orElse(""), listFile);
        list.ifPresent(plan::listMembers);
        Optional<Path> folder = OwnKey.folderFor(options);
        if (options.validator == null && !ValidatorSecrets.beside(document).isEmpty()) {
            if (!OwnKey.liesBeside(document)) {
                // The keys of all validators have come with the document.
                return;
            }
            folder = Optional.of(document.resolveSibling("."));
        }
        Genesis genesis = NetworkGenesis.parse(document);
        if (folder.isPresent()) {
            OwnKey own = OwnKey.ofFolder(folder.get());
            if (list.isEmpty() && own.line().isPresent() && genesis.quorum().isPresent()) {
                throw CommandFailure.refused(
                        "no-members",
                        listFile + " is missing. Get it from the founder who has run ./rensa genesis --member.");
            }
            if (list.isPresent() && members.byKey(own.key()).isEmpty()) {
                throw CommandFailure.refused(
                        "not-a-member",
                        "The key in " + folder.get() + " is not in " + listFile + ". A founder names its folder with"
                                + " --validator. A newcomer sends its member line to a member, and gets a join line.");
            }
            if (list.isPresent() || options.validator != null) {
                plan.enter(genesis.networkHash(), Optional.empty());
                plan.runAs(own, members.byKey(own.key()));
                plan.useGenesis(document);
                describe(genesis, members, own.key());
                asks = list.isPresent();
                return;
            }
        } else if (list.isPresent()) {
            throw CommandFailure.refused(
                    "no-key",
                    "This network admits only its members, and there is no folder ./validator with your member line. Name your key"
                            + " with --validator FOLDER.");
        }
        if (genesis.quorum().isPresent()) {
            terms.add("These nodes only follow. To run your own validator instead, use ./rensa down and"
                    + " ./rensa up --validator FOLDER. Its key must run nowhere else.");
        }
    }

    /** Shows what the founder agrees to. Only a member is asked, because scripts rely on the other starts. */
    void agree() {
        terms.forEach(terminal.wantsJson() ? terminal::note : terminal::announce);
        if (asks) {
            terminal.confirm("Do the other founders have the same hash, and do you agree?", "Nothing was started.");
        }
    }

    private void describe(Genesis genesis, MemberList members, PublicKey own) {
        row("network", genesis.name());
        row("hash", genesis.networkHash().toHex());
        List<PublicKey> validators = validators(genesis);
        for (PublicKey key : validators) {
            String line = members.byKey(key).map(MemberLine::toString).orElse(ValidatorKeyText.of(key) + " (no name)");
            row("validator", line + (key.equals(own) ? " (you)" : ""));
        }
        members.members().stream()
                .filter(member -> !validators.contains(member.key()))
                .forEach(member -> row("reader", member.toString()));
        describeBalances(genesis);
        if (!validators.isEmpty()) {
            terms.add(new FaultTolerance(validators.size()).inWords());
        }
        if (!validators.contains(own)) {
            terms.add("Your key is not among the validators, so your node does not vote.");
        } else {
            terms.add("Your node votes with this key, so the key must run nowhere else.");
        }
        terms.add("");
    }

    private void describeBalances(Genesis genesis) {
        String symbol = " " + genesis.coinSymbol();
        List<Allocation> balances = genesis.allocations().stream()
                .sorted(Comparator.comparing(Allocation::amount).reversed())
                .toList();
        for (Allocation each : balances.subList(0, Math.min(balances.size(), SHOWN_BALANCES))) {
            row(
                    "balance",
                    new Address(genesis.addressPrefix(), each.account()) + " "
                            + each.amount().toCoins() + symbol);
        }
        balances.stream()
                .skip(SHOWN_BALANCES)
                .map(Allocation::amount)
                .reduce(Amount::plus)
                .ifPresent(rest -> row(
                        "balance",
                        (balances.size() - SHOWN_BALANCES) + " more accounts have " + rest.toCoins() + symbol));
        if (!genesis.assetEntries().isEmpty()) {
            row("assets", genesis.assetEntries().size() + " entries; read them in " + document);
        }
        row("fee", "at least " + genesis.minimumFee().toCoins() + symbol);
        row("new coins", genesis.subsidy().toCoins() + symbol + " per block");
    }

    private void row(String label, String text) {
        terms.add(StartReport.row(label, text));
    }

    private static List<PublicKey> validators(Genesis genesis) {
        return genesis.quorum().map(rules -> rules.validators().keys()).orElse(List.of());
    }

    static MemberList parse(String text, Path file) {
        try {
            return MemberList.parse(text);
        } catch (InvalidMemberException e) {
            throw CommandFailure.refused(e.code(), file + " is invalid. " + e.getMessage());
        }
    }
}
