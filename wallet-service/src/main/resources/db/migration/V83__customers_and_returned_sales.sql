-- The customers' seed of a restored backup. Without it, the seed follows from this vault's data key.
ALTER TABLE vault ADD COLUMN sealed_seed TEXT;

-- 1 if an administrator lets enrollers manage the cards of this wallet.
ALTER TABLE wallet ADD COLUMN open_to_enrollers INTEGER;

-- The assets to which an enroller admits its customers, separated by commas.
ALTER TABLE api_key ADD COLUMN admits TEXT;

-- 1 if the sale was read from the ledger after the database had lost it.
ALTER TABLE sale ADD COLUMN returned INTEGER;
-- Set until the refunds that the database may have lost are read from the ledger.
ALTER TABLE sale ADD COLUMN reconcile_at BIGINT;
CREATE INDEX sale_to_reconcile ON sale (reconcile_at) WHERE reconcile_at IS NOT NULL;

-- Set until the transaction has been searched for a sale. The default also covers what an earlier version adds.
ALTER TABLE unknown_transaction ADD COLUMN due_at BIGINT DEFAULT 0;
CREATE INDEX unknown_transaction_due ON unknown_transaction (due_at) WHERE due_at IS NOT NULL;
CREATE INDEX unknown_transaction_by_recipient ON unknown_transaction (recipient);
