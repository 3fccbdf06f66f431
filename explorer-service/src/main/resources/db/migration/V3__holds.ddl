-- The transactions that have placed, taken or released a hold.
CREATE TABLE hold_transaction (
    id    BYTEA  NOT NULL,
    place BIGINT NOT NULL,
    PRIMARY KEY (id, place)
) ${by_key};

-- The holds that are open at the cursor, also if their transactions are pruned. asset, last_day and amount are what is
-- held; the asset of coins is zero bytes. The positions order the lists of an account as a node does.
CREATE TABLE open_hold (
    id             BYTEA   NOT NULL PRIMARY KEY,
    terms          BYTEA   NOT NULL,
    payer          BYTEA   NOT NULL,
    payer_position BYTEA   NOT NULL,
    payee          BYTEA   NOT NULL,
    payee_position BYTEA   NOT NULL,
    asset          BYTEA   NOT NULL,
    last_day       INTEGER NOT NULL,
    amount         BIGINT  NOT NULL
);
CREATE INDEX open_hold_by_payer ON open_hold (payer, payer_position);
CREATE INDEX open_hold_by_payee ON open_hold (payee, payee_position);
CREATE INDEX open_hold_by_asset ON open_hold (asset, last_day, amount);
