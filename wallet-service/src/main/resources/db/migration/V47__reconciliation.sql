-- What the wallet needs when its database and the chain disagree.

-- The auxiliary randomness of the transfer's signatures. NULL if a version that signed with fresh randomness accepted it.
ALTER TABLE transfer ADD COLUMN mark CHAR(64);

-- With transfer_by_nonce this finds every nonce that the database knows to be used.
CREATE INDEX transfer_final_by_nonce ON transfer (network, sender, nonce) WHERE state = 'final';

-- Mined transactions of paying accounts that belong to no transfer. A row is deleted when a transfer recognises it.
CREATE TABLE unknown_transaction (
    id        CHAR(64) PRIMARY KEY,
    network   CHAR(64) NOT NULL,
    sender    CHAR(64) NOT NULL,
    recipient CHAR(64) NOT NULL,
    raw       TEXT     NOT NULL
);

CREATE INDEX unknown_transaction_by_parties ON unknown_transaction (network, sender, recipient);

-- Append-only, numbered together with the other events.
CREATE TABLE divergence (
    seq     BIGINT      PRIMARY KEY,
    network CHAR(64)    NOT NULL,
    at      BIGINT      NOT NULL,
    type    VARCHAR(32) NOT NULL,
    height  BIGINT      NOT NULL,
    block   CHAR(64)    NOT NULL,
    detail  TEXT        NOT NULL
);

-- The commits of a replica. A replica that remembers more of them knows that the database went back.
ALTER TABLE replica ADD COLUMN commits BIGINT NOT NULL DEFAULT 0;

-- NULL if a version wrote the event whose webhook ids contain the time. Such an event keeps that id.
ALTER TABLE transfer_event ADD COLUMN untimed INTEGER;
ALTER TABLE received_event ADD COLUMN untimed INTEGER;

-- A reset frees idempotency keys, so webhook ids depend on the number of resets before a transfer was accepted.
ALTER TABLE network ADD COLUMN resets INTEGER NOT NULL DEFAULT 0;
-- Written at the next reset. NULL means the network's present number.
ALTER TABLE transfer ADD COLUMN resets_before INTEGER;

CREATE INDEX received_event_orphaned ON received_event (network, payment_id) WHERE state = 'orphaned';

-- 1: the wallet was imported, and the chain was not asked yet which of its accounts were used.
ALTER TABLE wallet ADD COLUMN unsearched INTEGER NOT NULL DEFAULT 0;
CREATE INDEX wallet_unsearched ON wallet (id) WHERE unsearched = 1;
