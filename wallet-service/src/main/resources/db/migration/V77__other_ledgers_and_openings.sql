-- 1: the nodes had another ledger than the wallet, and none has shown a block of the wallet's since.
ALTER TABLE network ADD COLUMN disputed INTEGER;

-- The block after which the books of an account begin, and its time. NULL if they begin with the genesis.
ALTER TABLE account ADD COLUMN opened_height BIGINT;
ALTER TABLE account ADD COLUMN opened_at BIGINT;

-- 1: the books have opening balances in the place of blocks that no node had.
ALTER TABLE book_progress ADD COLUMN has_openings INTEGER;
