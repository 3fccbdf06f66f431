-- The requests that were recently refused as unpaid. An attempt that began before its refusal is not accepted.
CREATE TABLE refusal (request BIGINT PRIMARY KEY, refused_at BIGINT NOT NULL);
CREATE INDEX refusal_time ON refusal (refused_at);
