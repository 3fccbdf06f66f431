-- A sale waits to be counted while `changes` is above `counted_changes`. Rows of earlier versions get these defaults too.
ALTER TABLE sale ADD COLUMN changes INTEGER NOT NULL DEFAULT 1;
ALTER TABLE sale ADD COLUMN counted_changes INTEGER NOT NULL DEFAULT 0;
-- What it has added to `till_hour`, and the hour in whose list it stands.
ALTER TABLE sale ADD COLUMN counted TEXT;
ALTER TABLE sale ADD COLUMN counted_hour INTEGER;
-- 0 until this refund has raised `changes` of its sale.
ALTER TABLE sale_refund ADD COLUMN noticed INTEGER NOT NULL DEFAULT 0;

CREATE INDEX sale_uncounted ON sale (day, at, id) WHERE changes > counted_changes;
CREATE INDEX sale_by_hour ON sale (shop, till, counted_hour, at) WHERE counted_hour IS NOT NULL;
CREATE INDEX sale_refund_unnoticed ON sale_refund (day) WHERE noticed = 0;

-- The sums of the counted sales. `hour` is the asset's day times 24, plus the hour. Only the hour -1 has `owed`.
CREATE TABLE till_hour (
    network    CHAR(64)     NOT NULL,
    shop       CHAR(64)     NOT NULL,
    asset      CHAR(64)     NOT NULL,
    hour       INTEGER      NOT NULL,
    till       VARCHAR(100) NOT NULL,
    sales      BIGINT       NOT NULL,
    spent      BIGINT       NOT NULL,
    earned     BIGINT       NOT NULL,
    refunds    BIGINT       NOT NULL,
    refunded   BIGINT       NOT NULL,
    taken_back BIGINT       NOT NULL,
    kept       BIGINT       NOT NULL,
    owed       BIGINT       NOT NULL,
    PRIMARY KEY (network, shop, asset, hour, till)
);
