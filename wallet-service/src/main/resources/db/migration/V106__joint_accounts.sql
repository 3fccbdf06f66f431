-- A joint account as one wallet knows it. `names` has the member's own signer lines.
-- The columns `claim_…` are a node's word. The wallet has read the blocks from `read_from` to `read_height` itself.
CREATE TABLE joint_account (
    id             VARCHAR(32)  PRIMARY KEY,
    wallet_id      VARCHAR(36)  NOT NULL,
    network        BYTEA        NOT NULL,
    account        BYTEA        NOT NULL,
    name           VARCHAR(100) NOT NULL,
    own_key        VARCHAR(66)  NOT NULL,
    names          TEXT         NOT NULL,
    first_policy   BYTEA,
    created_at     BIGINT       NOT NULL,
    claim_nonce    BIGINT       NOT NULL,
    claim_height   BIGINT       NOT NULL,
    claim_balance  BIGINT       NOT NULL,
    claim_revision BIGINT       NOT NULL,
    claim_policy   BYTEA        NOT NULL,
    read_from      BIGINT       NOT NULL,
    read_height    BIGINT       NOT NULL,
    read_block     BYTEA        NOT NULL,
    lacks_blocks   INTEGER      NOT NULL
);

-- A draft with its signatures. `mined` is its transaction, which stays when the ledger loses the block.
-- `place` sorts by the time at which the wallet first saw it. Rows with equal `terms` make the same payment.
CREATE TABLE joint_proposal (
    joint_id     VARCHAR(32) NOT NULL,
    digest       BYTEA       NOT NULL,
    place        VARCHAR(48) NOT NULL,
    nonce        BIGINT      NOT NULL,
    revision     BIGINT      NOT NULL,
    declines     INTEGER     NOT NULL,
    terms        BYTEA       NOT NULL,
    proposal     BYTEA       NOT NULL,
    state        VARCHAR(16) NOT NULL,
    seen_at      BIGINT      NOT NULL,
    reopenings   INTEGER     NOT NULL,
    mined        BYTEA,
    ended_at     BIGINT,
    ended_by     BYTEA,
    height       BIGINT,
    block        BYTEA,
    refusal_code VARCHAR(64),
    refusal      TEXT,
    PRIMARY KEY (joint_id, digest)
);

CREATE INDEX joint_proposal_state ON joint_proposal (joint_id, state, nonce);
CREATE INDEX joint_proposal_nonce ON joint_proposal (joint_id, nonce);
CREATE INDEX joint_proposal_place ON joint_proposal (place);

-- The idempotency keys of proposals. They outlast the removal of their account from the wallet.
CREATE TABLE joint_request (
    joint_id     VARCHAR(32)  NOT NULL,
    request_key  VARCHAR(255) NOT NULL,
    request_hash BYTEA        NOT NULL,
    digest       BYTEA        NOT NULL,
    PRIMARY KEY (joint_id, request_key)
);

-- The steps of proposals. Rows never change.
CREATE TABLE joint_event (
    seq       BIGINT       PRIMARY KEY,
    type      VARCHAR(32)  NOT NULL,
    at        BIGINT       NOT NULL,
    name      VARCHAR(100) NOT NULL,
    wallet_id VARCHAR(36)  NOT NULL,
    network   BYTEA        NOT NULL,
    account   BYTEA        NOT NULL,
    digest    BYTEA        NOT NULL,
    nonce     BIGINT       NOT NULL,
    state     VARCHAR(16)  NOT NULL,
    signer    VARCHAR(66),
    ended_by  BYTEA
);
