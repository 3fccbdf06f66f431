-- 1: the network that the wallet has followed last, unless that is a test network.
ALTER TABLE network ADD COLUMN served INTEGER;
