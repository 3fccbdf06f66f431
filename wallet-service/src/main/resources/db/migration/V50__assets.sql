-- Transfers and received payments of assets share the tables of coins. `operations` is NULL for coins.
-- An asset transfer has the word 'assets' as its recipient, and a received one as its kind. A version without assets
-- cannot read such a row, so it never takes it for a payment of coins.
ALTER TABLE transfer ADD COLUMN operations TEXT;
ALTER TABLE received_payment ADD COLUMN operations TEXT;

-- Why the current transaction lacks some of the operations, and how many lines of a payout it lacks.
ALTER TABLE transfer ADD COLUMN obstacles TEXT;
ALTER TABLE transfer ADD COLUMN left_out INTEGER;

-- The operations of a request, for the filters of lists. An operation has a row for each account that it names.
CREATE TABLE transfer_operation (
    transfer_id  CHAR(32) NOT NULL REFERENCES transfer (id),
    position     INTEGER  NOT NULL,
    asset        CHAR(64) NOT NULL,
    counterparty CHAR(64) NOT NULL,
    memo         TEXT     NOT NULL,
    PRIMARY KEY (transfer_id, position, counterparty)
);

CREATE TABLE received_operation (
    network      CHAR(64) NOT NULL,
    payment_id   CHAR(64) NOT NULL,
    position     INTEGER  NOT NULL,
    asset        CHAR(64) NOT NULL,
    counterparty CHAR(64) NOT NULL,
    memo         TEXT     NOT NULL,
    PRIMARY KEY (network, payment_id, position),
    FOREIGN KEY (network, payment_id) REFERENCES received_payment (network, id)
);

-- A transfer of an asset's payout pays `line_count` lines, from `line` on.
ALTER TABLE payout ADD COLUMN asset CHAR(64);
ALTER TABLE payout ADD COLUMN asset_definition TEXT;
ALTER TABLE payout ADD COLUMN asset_kind VARCHAR(16);
ALTER TABLE payout ADD COLUMN asset_total BIGINT;
ALTER TABLE payout_line ADD COLUMN line_count INTEGER;

-- How long the lots of an asset last if an issue names no last day.
CREATE TABLE asset_validity (
    asset     CHAR(64) PRIMARY KEY,
    months    INTEGER NOT NULL,
    days      INTEGER NOT NULL,
    month_end INTEGER NOT NULL
);

-- All names together do not fit into `types`.
ALTER TABLE webhook ADD COLUMN asset_types TEXT;
