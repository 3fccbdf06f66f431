-- The index of the transaction in its block. NULL until the wallet has read that block.
ALTER TABLE mined_refund ADD COLUMN position INTEGER;
