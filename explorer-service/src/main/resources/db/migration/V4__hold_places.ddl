-- Tells which of an account's transactions have holds, without reading them.
CREATE INDEX hold_transaction_by_place ON hold_transaction (place);
