-- Wallets whose names were erased. A wallet that a restore has lost can be here too, so that it does not come back.
CREATE TABLE erased_wallet (id VARCHAR(36) PRIMARY KEY);
