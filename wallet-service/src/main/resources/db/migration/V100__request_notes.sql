-- What a client has noted on its request, and the trace of that request. The ledger has none of it.
ALTER TABLE sent ADD COLUMN reference TEXT;
ALTER TABLE sent ADD COLUMN metadata BYTEA;
ALTER TABLE sent ADD COLUMN trace_id BYTEA;
ALTER TABLE approval ADD COLUMN reference TEXT;
ALTER TABLE approval ADD COLUMN metadata BYTEA;
ALTER TABLE approval ADD COLUMN trace_id BYTEA;
CREATE INDEX sent_by_reference ON sent (reference, id) WHERE reference IS NOT NULL;

-- The first four bytes of the id of a transfer's transaction. The service fills it in for earlier releases.
ALTER TABLE sent ADD COLUMN transaction_prefix INTEGER;
CREATE INDEX sent_by_transaction ON sent (transaction_prefix) WHERE transaction_prefix IS NOT NULL;
CREATE INDEX sent_unindexed ON sent (id) WHERE transaction_prefix IS NULL AND state = 'final';
