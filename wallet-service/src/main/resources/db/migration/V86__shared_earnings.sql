-- Whether the earnings of several sales may share a transaction. Only a database that no older version has used starts so.
CREATE TABLE earning_mode (
    id     INTEGER PRIMARY KEY,
    shared INTEGER NOT NULL
);
INSERT INTO earning_mode (id, shared) VALUES (1, CASE WHEN EXISTS (
    SELECT 1 FROM vault UNION ALL SELECT 1 FROM wallet UNION ALL SELECT 1 FROM network UNION ALL SELECT 1 FROM replica
) THEN 0 ELSE 1 END);
INSERT INTO replica_format (format) VALUES (3);
-- 1 once older versions are shut out. A backup carries this to another database.
ALTER TABLE network ADD COLUMN shared_earnings INTEGER;

-- The lines of shared transactions that the database had forgotten. Their sales may return much later.
-- `transfer_id` is NULL while the transaction is unknown.
CREATE TABLE found_earning (
    sale_id        CHAR(32) NOT NULL,
    transaction_id CHAR(64) NOT NULL,
    asset          CHAR(64) NOT NULL,
    holder         CHAR(64) NOT NULL,
    units          BIGINT   NOT NULL,
    till_tag       TEXT     NOT NULL,
    transfer_id    CHAR(32),
    PRIMARY KEY (sale_id, transaction_id)
);
