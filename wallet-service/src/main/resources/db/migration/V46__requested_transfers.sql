-- Replicas look for requested transfers five times per second. Without this index they read all open transfers.
CREATE INDEX transfer_requested ON transfer (network, id) WHERE state = 'requested';
