package dev.rensa.network.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The points of docs/operate/production.md, each with the checks and steps of the rehearsal that tick it. */
enum ChecklistPoint {
    VALIDATORS("at least four validators", "four validators run on four machines", "machines"),
    PROPOSED("has proposed a block", "each has proposed one of the last 100 blocks", "proposals"),
    SUPPLY("supply and the minimum fee", "the nodes have the supply and the fee that were ordered", "genesis"),
    PRODUCTION("production: true", "there is no faucet, and the chart refuses the lab", "production"),
    KEY_HOLDERS("No person or system holds", "this is about people. Here one Secret has the keys of all validators"),
    CLOCKS("clocks are synchronised", "all machines of this cluster share one clock"),
    ALL_BLOCKS(
            "has all blocks",
            "the validators delete old blocks, and the audit reads all from the follower",
            "pruning",
            "audit",
            "final-audit"),
    PEERS("list of permitted keys", "a further node with the certificate is refused for its key", "peers"),
    NODE_API(
            "verify the nodes' API",
            "wallet and explorer use every node over TLS, and so does the backup",
            "node-tls",
            "backups"),
    POLICIES("enforces NetworkPolicies", "another pod reaches no port, and the proxy only its two", "policies"),
    ACCESS(
            "admin key and TLS",
            "plain HTTP, no key, a foreign token and a till's excess are refused",
            "wallet-tls",
            "keys"),
    SIGN_IN("only programs have API keys", "this is about people. The part sign-in of the release checks tests it"),
    LIMITS("limits and approvals", "a large payment is refused, and a medium one waits for a second key", "approvals"),
    OFFLINE("stored offline", "a program cannot see where people keep copies"),
    DEFINITION("decimals, offset from UTC", "the ledger has the definition that was ordered", "definition"),
    VALIDITY("default validity", "issued points have an expiry date", "validity"),
    ISSUER("a wallet of its own", "a till can neither issue too much nor hand the asset over", "issuer"),
    ISSUER_KEY("issuer's key is in a backup", "the tills issue points after the restore", "restore"),
    KIND("book received", "the shops book only redemptions of their asset, and these match the sales", "audit"),
    MEMOS("personal data", "a program cannot tell what is personal. These tills write only the number of the sale"),
    SCHEDULE("on a schedule", "both schedules have run, and the chain's backup verifies", "backups"),
    COPIES("copies outside the cluster", "the restore begins with no Secret and no ConfigMap", "restore"),
    RESTORE("rehearsed a restore", "all confirmed sales exist once afterwards", "restore", "final-audit"),
    STANDBY(
            "replicates synchronously",
            "the standby is synchronous, and a failover loses no sale",
            "standby",
            "failover",
            "audit"),
    SIZES("volumes fit", "this depends on the number of payments that you expect"),
    EXPANSION("enlarge volumes", "this depends on your storage. The volumes here are folders without a size"),
    IDEMPOTENCY("Idempotency-Key", "the tills repeat orders through all faults, and each is paid once", "audit"),
    WEBHOOKS("verify the signature", "each redemption is booked once, also after the restore", "audit", "final-audit"),
    ALERTS("reach a person", "a program cannot tell who reads them. The steps show which alerts fired"),
    UPGRADE(
            "named by digest",
            "the pods run the digests of each release in turn",
            "upgrade",
            "rollback",
            "upgrade-again");

    private static final Pattern POINT = Pattern.compile("- \\[ ] (.*(?:\n {6}.*)*)");

    private final String phrase;
    private final String remark;

    @SuppressWarnings("ImmutableEnumChecker") // List.of makes it immutable.
    private final List<String> proofs;

    ChecklistPoint(String phrase, String remark, String... proofs) {
        this.phrase = phrase;
        this.remark = remark;
        this.proofs = List.of(proofs);
    }

    /** The texts of the document's points, without their links. */
    static List<String> documented() throws IOException {
        return POINT.matcher(Files.readString(Namespace.ROOT.resolve("docs/operate/production.md")))
                .results()
                .map(point -> point.group(1).replaceAll("\\s+", " ").replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1"))
                .toList();
    }

    static List<ChecklistPoint> matching(String text) {
        return Stream.of(values()).filter(point -> text.contains(point.phrase)).toList();
    }

    /** What was seen, or why a program cannot check it. */
    String remark() {
        return remark;
    }

    /** None if a program cannot check it. */
    List<String> proofs() {
        return proofs;
    }
}
