-- `sale_refund` has one row for each sale and transaction that undoes something of it, whoever sent that transaction.
-- The class SaleRefund explains these columns. They are NULL in the rows of earlier versions.
ALTER TABLE sale_refund ADD COLUMN account CHAR(64);
ALTER TABLE sale_refund ADD COLUMN owed BIGINT;
ALTER TABLE sale_refund ADD COLUMN settled BIGINT;
ALTER TABLE sale_refund ADD COLUMN expired BIGINT;
ALTER TABLE sale_refund ADD COLUMN shift TEXT;
ALTER TABLE sale_refund ADD COLUMN lapsed TEXT;
ALTER TABLE sale_refund ADD COLUMN part_of CHAR(32);
ALTER TABLE sale_refund ADD COLUMN rest_spent BIGINT;
ALTER TABLE sale_refund ADD COLUMN rest_earned BIGINT;
ALTER TABLE sale_refund ADD COLUMN found_in CHAR(64);
ALTER TABLE sale_refund ADD COLUMN paid_to CHAR(64);
-- Why a row without a transfer has failed. Its amounts are 0.
ALTER TABLE sale_refund ADD COLUMN failure_code VARCHAR(64);
ALTER TABLE sale_refund ADD COLUMN failure TEXT;

CREATE INDEX sale_refund_by_account ON sale_refund (account);
CREATE INDEX sale_refund_found ON sale_refund (found_in) WHERE found_in IS NOT NULL;

-- `mined_refund` also has revocations. `account` is the one whose lots have changed. `due_at` is set until the wallet has
-- looked for the till's sale that the row names.
ALTER TABLE mined_refund ADD COLUMN revoked BIGINT;
ALTER TABLE mined_refund ADD COLUMN mined_height BIGINT;
ALTER TABLE mined_refund ADD COLUMN account CHAR(64);
ALTER TABLE mined_refund ADD COLUMN due_at BIGINT;

CREATE INDEX mined_refund_due ON mined_refund (due_at) WHERE due_at IS NOT NULL;

-- The accounts that owe points or have an unfinished refund. The id consists of network, asset and account. `due_at` is
-- NULL while a debt waits for a credit. `wakes` counts the reasons to look again, so that none is lost.
CREATE TABLE card_due (
    id      CHAR(192) PRIMARY KEY,
    account CHAR(64)  NOT NULL,
    wakes   BIGINT    NOT NULL,
    due_at  BIGINT
);

CREATE INDEX card_due_by_account ON card_due (account);
CREATE INDEX card_due_by_time ON card_due (due_at) WHERE due_at IS NOT NULL;

-- A refund follows the points of a card to the account that has recovered them.
CREATE INDEX recovery_by_holder ON recovery (holder);
