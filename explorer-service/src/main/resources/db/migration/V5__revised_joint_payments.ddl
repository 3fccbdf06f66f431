-- Coin transfers from joint accounts that have changed their signers, between two accounts.
CREATE INDEX transfer_by_revised_pair ON transfer (substr(raw, 6, 8), substr(raw, 46, 8), place) WHERE ${is_revised_coin};
