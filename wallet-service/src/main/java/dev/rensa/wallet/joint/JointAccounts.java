package dev.rensa.wallet.joint;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.FollowedBlock;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Adds joint accounts to wallets, names their signers, and removes them. Thread-safe. */
@Singleton
public final class JointAccounts {

    /** Of all wallets together. Each account costs a call to a node every second. */
    public static final int MAX_ACCOUNTS = 50;

    /** Names of keys in one account, also of former and future signers. */
    public static final int MAX_NAMES = 100;

    private final JointAccountStore store;
    private final ChainStore followed;
    private final Wallets wallets;
    private final Nodes nodes;
    private final Assets assets;
    private final AuditLog audit;
    private final Clock clock;

    /**
     * What a person adds.
     *
     * @param firstPolicy null if only the address is known
     */
    public record Wanted(
            String name, PublicKey key, @Nullable JointPolicy firstPolicy, Map<SignerKey, String> names) {}

    /** An account, and whether this call has added it. */
    public record Added(JointAccount account, boolean isNew) {}

    public JointAccounts(
            JointAccountStore store,
            ChainStore followed,
            Wallets wallets,
            Nodes nodes,
            Assets assets,
            AuditLog audit,
            Clock clock) {
        this.store = store;
        this.followed = followed;
        this.wallets = wallets;
        this.nodes = nodes;
        this.assets = assets;
        this.audit = audit;
        this.clock = clock;
    }

    /** Those of the present network. */
    public List<JointAccount> list() {
        return nodes.network().map(network -> store.list(network.hash())).orElse(List.of());
    }

    public JointAccount get(WalletId wallet, PublicKey key) {
        return store.find(JointAccount.idOf(wallet, nodes.requireNetwork().hash(), key))
                .orElseThrow(JointAccounts::unknown);
    }

    static ProblemException unknown() {
        return new ProblemException(
                WalletProblem.UNKNOWN_JOINT_ACCOUNT,
                "this wallet has no joint account with this address: see GET /joint-accounts");
    }

    /** The public key with which a wallet signs. It needs the vault, unless the wallet has a joint account. */
    public SignerKey signerOf(WalletId wallet) {
        return list().stream()
                .filter(account -> account.wallet().equals(wallet))
                .map(JointAccount::ownKey)
                .findFirst()
                .orElseGet(() -> {
                    try (PrivateKey key = wallets.signerKey(wallet)) {
                        return Ecdsa.keyOf(key);
                    }
                });
    }

    /** Adds an account, unless the wallet has it already. The ledger does not change. */
    public Added add(WalletId wallet, Wanted wanted, String actor) {
        Network network = nodes.requireNetwork();
        Optional<JointAccount> known = store.find(JointAccount.idOf(wallet, network.hash(), wanted.key()));
        if (known.isPresent()) {
            return new Added(known.get(), false);
        }
        requireRules(RulesVersion.JOINT, "a joint account could receive money but not spend it");
        if (wanted.firstPolicy() != null) {
            requireUsable(PolicyRevision.first(wanted.firstPolicy()), wanted.key(), network);
        }
        if (list().size() >= MAX_ACCOUNTS) {
            throw new ProblemException(
                    WalletProblem.TOO_MANY_ACCOUNTS,
                    "a wallet service has at most " + MAX_ACCOUNTS + " joint accounts: remove one first");
        }
        requireFreeName(wallet, wanted.key(), wanted.name());
        JointAccount account = withLedger(wallet, wanted, network);
        boolean isNew = audit.apply(actor, "joint-account-added", describe(account), () -> store.add(account));
        return new Added(get(wallet, wanted.key()), isNew);
    }

    private JointAccount withLedger(WalletId wallet, Wanted wanted, Network network) {
        FollowedBlock tip = followed.followedUpTo(network.hash(), Long.MAX_VALUE)
                .orElseThrow(() -> new ProblemException(
                        WalletProblem.BUSY, "the wallet has not read the ledger yet: try again later"));
        NodeQueue queue = NodeQueue.read(nodes, wanted.key(), null, 0);
        PolicyRevision policy = queue.policy(wanted.firstPolicy())
                .orElseThrow(() -> new ProblemException(
                        WalletProblem.UNKNOWN_SIGNERS,
                        "the node does not know the signers of this address: give `required` and the signer lines"
                                + " with which the account began, or wait until a member has proposed something"));
        return new JointAccount(
                wallet,
                network.hash(),
                wanted.key(),
                wanted.name(),
                signerOf(wallet),
                wanted.names(),
                Optional.ofNullable(wanted.firstPolicy()).or(queue::firstPolicy).orElse(null),
                clock.millis(),
                new JointAccount.Claim(queue.nextNonce(), queue.height(), queue.balance(), policy),
                JointAccount.Coverage.after(tip));
    }

    /** Renames an account, and adds or replaces names of keys. */
    public JointAccount rename(
            JointAccount account, @Nullable String name, Map<SignerKey, String> names, String actor) {
        if (name != null) {
            requireFreeName(account.wallet(), account.key(), name);
        }
        return store.locked(account.id(), present -> {
                    store.rename(present, Objects.requireNonNullElse(name, present.name()), joined(present, names));
                    audit.add(actor, "joint-account-named", describe(present) + ", keys " + names.keySet());
                    return get(present.wallet(), present.key());
                })
                .orElseThrow(JointAccounts::unknown);
    }

    static Map<SignerKey, String> joined(JointAccount account, Map<SignerKey, String> more) {
        Map<SignerKey, String> all = new HashMap<>(account.names());
        all.putAll(more);
        if (all.size() > MAX_NAMES) {
            throw ProblemException.malformed("a joint account has names for at most " + MAX_NAMES + " keys");
        }
        return all;
    }

    /** Forgets an account and its proposals. The signatures that have left stay valid. */
    public void remove(JointAccount account, String actor) {
        audit.apply(actor, "joint-account-removed", describe(account), () -> store.remove(account));
    }

    void requireRules(int needed, String consequence) {
        int rules = assets.rules(needed);
        if (rules < needed) {
            throw new ProblemException(
                    WalletProblem.RULES_TOO_OLD,
                    !nodes.requireNetwork().isQuorum()
                            ? "this network mines, so it never has joint accounts"
                            : "under rules " + rules + ", " + consequence + ": switch the network to rules " + needed
                                    + " (docs/operate/upgrades.md#upgrade-the-rules)");
        }
    }

    /** Refuses a policy under which not even the smallest payment fits into a block. */
    static void requireUsable(PolicyRevision policy, PublicKey account, Network network) {
        JointDraft smallest = JointDraft.of(TransferBody.of(0, account, 0, account, Amount.ofMon(1)), policy);
        if (smallest.blank().size() > network.maxTransactionBytes()) {
            throw new ProblemException(
                    RejectionReason.INVALID_POLICY,
                    "a payment with so many signers does not fit into a block of this network");
        }
    }

    private void requireFreeName(WalletId wallet, PublicKey key, String name) {
        if (list().stream()
                .anyMatch(other -> other.wallet().equals(wallet)
                        && !other.key().equals(key)
                        && other.name().equalsIgnoreCase(name))) {
            throw new ProblemException(WalletProblem.NAME_TAKEN, "another joint account of this wallet has this name");
        }
    }

    /** For the audit log, which outlives an erasure and therefore has no names. */
    String describe(JointAccount account) {
        return "wallet " + account.wallet() + ", account "
                + new Address(nodes.requireNetwork().addressPrefix(), account.key());
    }
}
