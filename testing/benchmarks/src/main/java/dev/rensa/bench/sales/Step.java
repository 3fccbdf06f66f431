package dev.rensa.bench.sales;

/** What the benchmark counts for each payment. Unlike a time, a count hardly depends on the machine's speed. */
enum Step {
    VALIDATOR_WAKE_UPS("wake-ups of threads, validators", ""),
    WALLET_WAKE_UPS("wake-ups of threads, wallet", ""),
    PEER_MESSAGES("peer messages", ""),
    PEER_BYTES("size of peer messages", "B"),
    NODE_CALLS("calls to nodes", ""),
    VALIDATOR_WRITE_CALLS("system calls that write, validators", ""),
    WALLET_WRITE_CALLS("system calls that write, wallet", ""),
    LEDGER_WRITES("writes to the ledgers", ""),
    LEDGER_SYNCS("syncs of the ledgers", ""),
    WALLET_COMMITS("commits of the wallet", ""),
    VALIDATOR_ALLOCATION("allocated, validators", "KB"),
    WALLET_ALLOCATION("allocated, wallet", "KB");

    final String title;
    final String unit;

    Step(String title, String unit) {
        this.title = title;
        this.unit = unit;
    }
}
