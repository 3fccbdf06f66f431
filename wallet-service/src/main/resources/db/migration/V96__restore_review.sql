-- The last loss of data: a restore or a noticed rollback. It has at most one row.
-- `compared` is 1 when the wallet has read the blocks of the lost time.
CREATE TABLE restore_review (
    id           INTEGER     PRIMARY KEY,
    cause        VARCHAR(16) NOT NULL,
    lost_from    BIGINT      NOT NULL,
    lost_until   BIGINT      NOT NULL,
    compared     INTEGER     NOT NULL,
    confirmed_at BIGINT
);
-- When the wallet last saw another program pay from the account. Such payments show no rollback.
ALTER TABLE account ADD COLUMN paid_elsewhere_at BIGINT;
