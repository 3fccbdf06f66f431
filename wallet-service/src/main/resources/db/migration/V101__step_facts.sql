-- What the events of a transfer show, and its row no longer has: the reasons of its steps, and former payments.
ALTER TABLE sent ADD COLUMN step_reasons BYTEA;
ALTER TABLE sent ADD COLUMN former_payments BYTEA;

-- The time until which the coins of an approval may be paid, if the requester gave one.
ALTER TABLE approval ADD COLUMN valid_until BIGINT;
