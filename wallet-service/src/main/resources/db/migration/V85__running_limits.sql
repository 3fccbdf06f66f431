-- The sums of the wallet's rows in `policy_spend`. They are valid only while `summed_changes` equals `changes`.
-- Earlier versions raise only `changes` when they change those rows.
ALTER TABLE policy ADD COLUMN sums TEXT;
ALTER TABLE policy ADD COLUMN summed_changes BIGINT;

-- The few sales that can free a part of a till's limit although none of their transfers has failed.
CREATE INDEX sale_irregular ON sale (day) WHERE earn_code IS NOT NULL OR parts IS NOT NULL;
