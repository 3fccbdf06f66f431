-- The requests that their clients have given up. No attempt of one is accepted any more.
CREATE TABLE closed_request (request BIGINT PRIMARY KEY);
