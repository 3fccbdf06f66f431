-- The numbers of wallets without a reference, and the search for lost ones. It has at most one row.
CREATE TABLE wallet_number (
    id             INTEGER PRIMARY KEY,
    last_number    BIGINT  NOT NULL,
    next_searched  BIGINT,
    highest_lost   BIGINT  NOT NULL,
    gap            INTEGER NOT NULL,
    accounts_after VARCHAR(36)
);
