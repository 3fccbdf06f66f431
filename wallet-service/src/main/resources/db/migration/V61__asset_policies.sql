-- The limits of each asset. A version without assets changes only the other columns, so it keeps them.
ALTER TABLE policy ADD COLUMN assets TEXT;

-- What was counted for an asset, in its smallest unit. Such a row has the cost 0, so it never counts as coins.
ALTER TABLE policy_spend ADD COLUMN asset CHAR(64);
ALTER TABLE policy_spend ADD COLUMN units BIGINT;

-- `operations` is NULL for coins. Otherwise `request` is a payment of 0 coins, which a version without assets can show
-- and cannot make. `asset_ids` serves the filter of lists. `names_deadline` is 1 if the requester gave the deadline.
ALTER TABLE approval ADD COLUMN operations TEXT;
ALTER TABLE approval ADD COLUMN asset_ids TEXT;
ALTER TABLE approval ADD COLUMN names_deadline INTEGER;
