-- The redemptions that this service was asked to refund. A ledger that is restored can get a redemption again with
-- another transaction id. It then has the same payer and nonce. The block is the one in which it was last seen.
CREATE TABLE refunded_sale (
    network  CHAR(64) NOT NULL,
    asset    CHAR(64) NOT NULL,
    id       CHAR(64) NOT NULL,
    payer    CHAR(64) NOT NULL,
    nonce    BIGINT   NOT NULL,
    redeemed BIGINT   NOT NULL,
    height   BIGINT   NOT NULL,
    block    CHAR(64) NOT NULL,
    PRIMARY KEY (network, asset, id)
);
CREATE INDEX refunded_sale_by_nonce ON refunded_sale (payer, nonce);

-- What each transaction in a block has refunded of a sale. The row of a transfer follows that transfer, and has the
-- height 0. Any other row is deleted when the chain loses its height.
CREATE TABLE mined_refund (
    network        CHAR(64) NOT NULL,
    asset          CHAR(64) NOT NULL,
    sale           CHAR(64) NOT NULL,
    transaction_id CHAR(64) NOT NULL,
    amount         BIGINT   NOT NULL,
    height         BIGINT   NOT NULL,
    PRIMARY KEY (network, asset, sale, transaction_id)
);
