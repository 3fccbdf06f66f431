-- The ids of the wallets that a key is limited to, separated by commas. NULL means all wallets.
ALTER TABLE api_key ADD COLUMN wallets TEXT;
