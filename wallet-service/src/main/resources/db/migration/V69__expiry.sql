-- When the wallet stops trying to pay a transfer of coins, in milliseconds since 1970; NULL if only `valid_until` counts.
-- A version without this column lets such a transfer wait until that height.
ALTER TABLE transfer ADD COLUMN expires_at BIGINT;
