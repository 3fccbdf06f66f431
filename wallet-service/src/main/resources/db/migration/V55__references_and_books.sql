-- The client's own name for a wallet. Its unique index is in V56.
ALTER TABLE wallet ADD COLUMN reference VARCHAR(255);

-- How far the books cover the account: see BookCoverage. Older versions leave it NULL, which means not at all.
ALTER TABLE account ADD COLUMN coverage INTEGER;
CREATE INDEX account_unchecked ON account (created_at) WHERE coverage IS NULL;
CREATE INDEX account_uncovered ON account (coverage) WHERE coverage > 0;

-- The tables below follow from the blocks of one network. Keys and hashes are bytes, which take half the space of text.

-- Each write replaces `token`, so that of two replicas only one writes a block. The columns `search_…` name the last
-- older block that was read for accounts that came later.
CREATE TABLE book_progress (
    id            INTEGER PRIMARY KEY CHECK (id = 1),
    network       BYTEA  NOT NULL,
    token         BIGINT NOT NULL,
    search_height BIGINT,
    search_hash   BYTEA,
    search_at     BIGINT
);

-- Block 0, the latest blocks, and all that have entries. `at` is the highest time of this block and all before it.
CREATE TABLE book_block (
    height BIGINT PRIMARY KEY,
    hash   BYTEA  NOT NULL,
    at     BIGINT NOT NULL
);

CREATE INDEX book_block_by_time ON book_block (at, height);

-- The coins of an account, or one of its lots. Coins have an empty `asset`. `last_day` counts days since 1970.
CREATE TABLE book (
    id       INTEGER PRIMARY KEY,
    account  BYTEA   NOT NULL,
    asset    BYTEA   NOT NULL,
    last_day INTEGER NOT NULL,
    UNIQUE (account, asset, last_day)
);

-- One change of a book, with its balance afterwards. `place` is the height times 2^24, plus a number within the block.
CREATE TABLE book_entry (
    place          BIGINT PRIMARY KEY,
    book           INTEGER NOT NULL,
    kind           INTEGER NOT NULL,
    amount         BIGINT  NOT NULL,
    balance        BIGINT  NOT NULL,
    counterparty   BYTEA,
    transaction_id BYTEA,
    memo           TEXT    NOT NULL
);

CREATE INDEX book_entry_by_book ON book_entry (book, place);
