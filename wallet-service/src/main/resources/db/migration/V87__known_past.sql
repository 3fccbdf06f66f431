-- When the operator let the accounts pay although the wallet lacks some of their transactions.
ALTER TABLE network ADD COLUMN released_at BIGINT;

-- 1 if the ledger knew this customer's account before the wallet was stored.
ALTER TABLE wallet ADD COLUMN returned INTEGER;

-- 1 if the account was unfrozen after this recovery. Refunds then no longer follow it.
ALTER TABLE recovery ADD COLUMN unfrozen INTEGER;

-- When the last restored backup was made. The column `epoch` has the time of its restore.
ALTER TABLE event_counter ADD COLUMN backup_at BIGINT;
