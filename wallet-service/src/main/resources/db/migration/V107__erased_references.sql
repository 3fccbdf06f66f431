-- Keyed hashes of the erased reference, and of its plain spelling. They are NULL if the erasure knew no reference.
ALTER TABLE erased_wallet ADD COLUMN reference_hash VARCHAR(32);
ALTER TABLE erased_wallet ADD COLUMN plain_hash VARCHAR(32);
CREATE INDEX erased_wallet_by_reference ON erased_wallet (reference_hash);
CREATE INDEX erased_wallet_by_plain ON erased_wallet (plain_hash);
