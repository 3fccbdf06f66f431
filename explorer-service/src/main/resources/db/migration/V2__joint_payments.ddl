-- Coin transfers from joint accounts, between two accounts. Their memos are in operation_memo.
CREATE INDEX transfer_by_joint_pair ON transfer (substr(raw, 6, 8), substr(raw, 46, 8), place) WHERE ${is_joint_coin};
