-- The files *.ddl have a history table of their own; see store.ExplorerDatabase.

-- Coin transfers between two accounts, and by memo. The database fills and maintains both, whichever version writes.
CREATE INDEX transfer_by_pair ON transfer (substr(raw, 6, 8), substr(raw, 46, 8), place) WHERE ${is_coin};
CREATE INDEX transfer_by_memo ON transfer (substr(raw, 104, abs(length(raw) - 167)), place)
    WHERE ${is_coin} AND length(raw) > 167;

-- An account's coins before some of its blocks. A row counts only while its block is on the chain.
CREATE TABLE balance_mark (
    account BYTEA  NOT NULL,
    height  BIGINT NOT NULL,
    block   BYTEA  NOT NULL,
    balance BIGINT NOT NULL,
    PRIMARY KEY (account, height)
) ${by_key};

-- One row from the first block of rules 2 on: the last block that the following tables contain.
CREATE TABLE asset_cursor (
    id   INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    hash BYTEA   NOT NULL
);

-- Days are numbered from 1970-01-01. today is the asset's day at the cursor, and ends at today_end_millis.
CREATE TABLE asset (
    symbol           TEXT    NOT NULL PRIMARY KEY,
    id               BYTEA   NOT NULL UNIQUE,
    definition       BYTEA   NOT NULL,
    height           BIGINT  NOT NULL,
    holders          BIGINT  NOT NULL,
    today            INTEGER NOT NULL,
    today_end_millis BIGINT  NOT NULL
);

CREATE INDEX asset_by_day_end ON asset (today_end_millis);

-- An expired lot keeps its row, which says how much expired.
CREATE TABLE lot (
    holder   BYTEA   NOT NULL,
    symbol   TEXT    NOT NULL,
    last_day INTEGER NOT NULL,
    amount   BIGINT  NOT NULL,
    PRIMARY KEY (holder, symbol, last_day)
) ${by_key};

CREATE INDEX lot_by_day ON lot (symbol, last_day);

-- The amount of a lot after each block that changed it.
CREATE TABLE lot_history (
    holder   BYTEA   NOT NULL,
    symbol   TEXT    NOT NULL,
    last_day INTEGER NOT NULL,
    height   BIGINT  NOT NULL,
    amount   BIGINT  NOT NULL,
    PRIMARY KEY (holder, symbol, last_day, height)
) ${by_key};

-- The sum of a holder's lots that have not expired; no row if that is 0.
CREATE TABLE holding (
    symbol TEXT   NOT NULL,
    holder BYTEA  NOT NULL,
    amount BIGINT NOT NULL,
    PRIMARY KEY (symbol, holder)
) ${by_key};

CREATE INDEX holding_by_amount ON holding (symbol, amount, holder);

CREATE TABLE asset_transaction (
    symbol TEXT   NOT NULL,
    place  BIGINT NOT NULL,
    PRIMARY KEY (symbol, place)
) ${by_key};

-- Who takes part in an operation, and with whom. Keys are whole, because a sender can name a recipient with any first
-- bytes. moves is 1 if a lot of the account changes.
CREATE TABLE asset_party (
    account BYTEA   NOT NULL,
    symbol  TEXT    NOT NULL,
    place   BIGINT  NOT NULL,
    other   BYTEA   NOT NULL,
    memo    BYTEA   NOT NULL,
    moves   INTEGER NOT NULL,
    PRIMARY KEY (account, symbol, place, other, memo, moves)
) ${by_key};

CREATE INDEX asset_party_by_place ON asset_party (account, place);
CREATE INDEX asset_party_by_other ON asset_party (account, other, place);
CREATE INDEX asset_party_by_memo ON asset_party (account, memo, place) WHERE length(memo) > 0;

CREATE TABLE operation_memo (
    memo  BYTEA  NOT NULL,
    place BIGINT NOT NULL,
    PRIMARY KEY (memo, place)
) ${by_key};

-- The state entries of assets in the genesis. A million would not fit in the row of the cursor.
CREATE TABLE genesis_entry (
    entry BYTEA NOT NULL
);
