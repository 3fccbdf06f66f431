-- The private keys of accounts, encrypted like the secrets that they derive from. A missing row only costs time.
CREATE TABLE account_key (
    public_key CHAR(64) PRIMARY KEY,
    sealed     TEXT     NOT NULL
);
