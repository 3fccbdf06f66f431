-- Indexes for the filters of lists. Each ends with the order of its list, so a page reads only its own rows. Eight
-- digits of a key or an asset's id select well enough, and keep an index small. The network is left out for the same reason.

CREATE INDEX transfer_by_memo ON transfer (memo, id) WHERE memo <> '';
CREATE INDEX transfer_by_recipient ON transfer (substr(recipient, 1, 8), id);
CREATE INDEX transfer_by_any_key ON transfer (idempotency_key) WHERE idempotency_key IS NOT NULL;
CREATE INDEX transfer_by_former_key ON transfer (former_key, id) WHERE former_key IS NOT NULL;
CREATE INDEX payout_by_any_key ON payout (COALESCE(former_key, idempotency_key), wallet_id);
CREATE INDEX transfer_unpaid ON transfer (id) WHERE state IN ('failed', 'replaced', 'expired');

CREATE INDEX operation_by_memo ON transfer_operation (memo, transfer_id) WHERE memo <> '';
CREATE INDEX operation_by_counterparty ON transfer_operation (substr(counterparty, 1, 8), transfer_id);
CREATE INDEX operation_by_asset ON transfer_operation (substr(asset, 1, 8), transfer_id);

CREATE INDEX received_in_order ON received_payment (chain, height, position);
CREATE INDEX received_by_time ON received_payment (block_at, chain, height);
CREATE INDEX received_by_memo ON received_payment (memo, chain, height, position) WHERE memo <> '';
CREATE INDEX received_by_sender ON received_payment (substr(sender, 1, 8), chain, height, position);
CREATE INDEX received_orphaned ON received_payment (chain, height, position) WHERE state = 'orphaned';

-- The memo of the first operation is that of the payment.
CREATE INDEX received_operation_by_memo ON received_operation (memo) WHERE memo <> '' AND position > 0;
CREATE INDEX received_operation_by_asset ON received_operation (substr(asset, 1, 8));
