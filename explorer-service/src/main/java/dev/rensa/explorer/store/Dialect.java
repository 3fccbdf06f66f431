package dev.rensa.explorer.store;

/** What differs between the databases that the explorer knows. */
enum Dialect {
    /** 64 MiB of pages for the one connection that writes: with the usual 2 MiB, indexes are read again and again. */
    SQLITE("PRAGMA cache_size = -65536", "DELETE FROM ", ""),
    /** Commits need not wait for the disk. Data lost in a server crash is fetched from the nodes again. */
    POSTGRESQL(
            "SET LOCAL synchronous_commit = off",
            "TRUNCATE TABLE ",
            "CAST(EXTRACT(EPOCH FROM clock_timestamp()) * 1000 AS BIGINT)");

    private final String beforeWriting;
    private final String emptyTable;
    private final String nowMillis;

    Dialect(String beforeWriting, String emptyTable, String nowMillis) {
        this.beforeWriting = beforeWriting;
        this.emptyTable = emptyTable;
        this.nowMillis = nowMillis;
    }

    static Dialect ofProduct(String name) {
        return name.startsWith("PostgreSQL") ? POSTGRESQL : SQLITE;
    }

    /** Makes a transaction ready for a large write. Behind a pooler, settings of a session would reach other clients. */
    String beforeWriting() {
        return beforeWriting;
    }

    /** Begins the statement that empties a table without looking at its rows. */
    String emptyTable() {
        return emptyTable;
    }

    /** An expression for the database's time in milliseconds since 1970. Only shared databases support it. */
    String nowMillis() {
        return nowMillis;
    }

    /** Whether several explorers may share it, and several writers write at once. */
    boolean isShared() {
        return this == POSTGRESQL;
    }
}
