-- Set if the take of a hold has paid coins to the account: 'take', 'watched_take' or 'price'.
ALTER TABLE received ADD COLUMN hold_origin VARCHAR(16);
ALTER TABLE received ADD COLUMN hold_id BYTEA;
ALTER TABLE received ADD COLUMN hold_transaction BYTEA;
