-- `till` or `enroller`. Such a key has `reader` in `role`, because earlier versions fail on a role that they do not know.
-- They cannot find its hash, so they refuse it.
ALTER TABLE api_key ADD COLUMN shop_role VARCHAR(16);
-- The shop, the assets and the limits of a till.
ALTER TABLE api_key ADD COLUMN till TEXT;

-- The enroller that created the wallet. Enrollers reach no other wallets.
ALTER TABLE wallet ADD COLUMN enrolled_by VARCHAR(300);

CREATE TABLE card (
    hash       CHAR(64)    PRIMARY KEY,
    id         VARCHAR(36) NOT NULL,
    wallet_id  VARCHAR(36) NOT NULL REFERENCES wallet (id),
    created_at BIGINT      NOT NULL,
    revoked_at BIGINT
);

CREATE INDEX card_by_wallet ON card (wallet_id);

-- The id is a hash of network, shop and order number. Transfers are no foreign keys, because packing deletes their rows.
-- `till` is empty for an administrator's sale. `due_at` is set until the earned points are ordered or given up.
CREATE TABLE sale (
    id             CHAR(32)     PRIMARY KEY,
    network        CHAR(64)     NOT NULL,
    shop           CHAR(64)     NOT NULL,
    till           VARCHAR(100) NOT NULL,
    order_number   VARCHAR(64)  NOT NULL,
    wallet_id      VARCHAR(36)  NOT NULL,
    holder         CHAR(64)     NOT NULL,
    asset          CHAR(64)     NOT NULL,
    day            INTEGER      NOT NULL,
    at             BIGINT       NOT NULL,
    spent          BIGINT       NOT NULL,
    earned         BIGINT       NOT NULL,
    spend_transfer CHAR(32),
    earn_transfer  CHAR(32),
    earn_code      VARCHAR(64),
    earn_reason    TEXT,
    due_at         BIGINT
);

CREATE INDEX sale_by_day ON sale (shop, day, till, at);
CREATE INDEX sale_by_wallet ON sale (wallet_id, at);
CREATE INDEX sale_due ON sale (due_at) WHERE due_at IS NOT NULL;

-- Two replicas that undo a sale at the same time choose the same `number`, so only one of them succeeds.
-- Without a transfer, a refund moved nothing, or was found on the chain after the database had gone back.
CREATE TABLE sale_refund (
    sale_id     CHAR(32) NOT NULL REFERENCES sale (id),
    number      INTEGER  NOT NULL,
    id          CHAR(32) NOT NULL,
    shop        CHAR(64) NOT NULL,
    day         INTEGER  NOT NULL,
    at          BIGINT   NOT NULL,
    request     VARCHAR(64),
    refunded    BIGINT   NOT NULL,
    taken_back  BIGINT   NOT NULL,
    kept        BIGINT   NOT NULL,
    transfer_id CHAR(32),
    PRIMARY KEY (sale_id, number),
    UNIQUE (sale_id, id)
);

CREATE INDEX sale_refund_by_day ON sale_refund (shop, day);

-- What a till has used of one of its daily limits.
CREATE TABLE till_day (
    shop  CHAR(64)     NOT NULL,
    till  VARCHAR(100) NOT NULL,
    asset CHAR(64)     NOT NULL,
    day   INTEGER      NOT NULL,
    kind  VARCHAR(16)  NOT NULL,
    units BIGINT       NOT NULL,
    PRIMARY KEY (shop, till, asset, day, kind)
);

-- Its transfers are found by their idempotency keys. `due_at` is set until it has ended.
CREATE TABLE recovery (
    id          CHAR(32)     PRIMARY KEY,
    network     CHAR(64)     NOT NULL,
    wallet_id   VARCHAR(36)  NOT NULL,
    asset       CHAR(64)     NOT NULL,
    holder      CHAR(64)     NOT NULL,
    recipient   CHAR(64)     NOT NULL,
    actor       VARCHAR(300) NOT NULL,
    reason_code VARCHAR(64),
    reason      TEXT,
    due_at      BIGINT
);

CREATE UNIQUE INDEX recovery_open ON recovery (network, asset, holder) WHERE due_at IS NOT NULL;
