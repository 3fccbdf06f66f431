-- How often the wallet has noticed that its database went back. The other two columns name the last rollback after
-- which the own nodes have reported their pending transactions, and the last one that waits for no missing node.
ALTER TABLE event_counter ADD COLUMN rollbacks BIGINT;
ALTER TABLE event_counter ADD COLUMN reported_rollback BIGINT;
ALTER TABLE event_counter ADD COLUMN skipping_rollback BIGINT;
-- The names of the own nodes that DNS has listed lately, one per line.
ALTER TABLE network ADD COLUMN own_nodes TEXT;
-- When a forgotten transaction was paid. NULL if that was too long ago for a daily limit.
ALTER TABLE unknown_transaction ADD COLUMN paid_at BIGINT;
-- What keeps a replica from serving its accounts. NULL for a replica of release 0.8.
ALTER TABLE replica ADD COLUMN handicap INTEGER;
-- The highest block that the search for the transaction with a nonce has not read yet.
CREATE TABLE nonce_search (
    network CHAR(64) NOT NULL,
    sender  CHAR(64) NOT NULL,
    nonce   BIGINT   NOT NULL,
    height  BIGINT   NOT NULL,
    PRIMARY KEY (network, sender, nonce)
);
-- The keys of requests that have cancelled a sale, or have found it undone. They have no row in sale_refund.
CREATE TABLE sale_undo_key (
    key_hash  CHAR(16)    NOT NULL,
    sale_id   CHAR(32)    NOT NULL,
    refund_id VARCHAR(32) NOT NULL,
    PRIMARY KEY (key_hash, sale_id)
);
