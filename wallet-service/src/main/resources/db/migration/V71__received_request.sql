-- Names the request that made a received payment, if this service sent it too; NULL otherwise. Unlike the payment's id,
-- it stays the same when another transaction pays the request after a restore of the ledger.
ALTER TABLE received_payment ADD COLUMN request_id CHAR(32);
