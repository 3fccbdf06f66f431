-- What the earlier events of a received payment show, if its account has left a watch-only wallet.
ALTER TABLE received ADD COLUMN watcher_id VARCHAR(36);
ALTER TABLE received ADD COLUMN watcher_index INTEGER;
ALTER TABLE received ADD COLUMN watched_until BIGINT;

-- What the earlier events of a transfer show, if it has got another transaction after a block.
ALTER TABLE sent ADD COLUMN former_plans BYTEA;
