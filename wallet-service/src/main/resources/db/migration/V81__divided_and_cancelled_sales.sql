-- The number of rows in `sale_part`. It is null for a sale that spends with one transfer.
ALTER TABLE sale ADD COLUMN parts INTEGER;
ALTER TABLE sale ADD COLUMN cancelled_at BIGINT;
-- Set while a sale may have to be returned, or its refused points are to be tried again. Earlier versions clear `due_at`
-- without doing this work.
ALTER TABLE sale ADD COLUMN check_at BIGINT;

CREATE INDEX sale_to_check ON sale (check_at) WHERE check_at IS NOT NULL;

-- The transfers of a sale whose lots do not fit into one transaction. `sale.spend_transfer` is the last one.
CREATE TABLE sale_part (
    sale_id     CHAR(32) NOT NULL REFERENCES sale (id),
    number      INTEGER  NOT NULL,
    transfer_id CHAR(32) NOT NULL,
    units       BIGINT   NOT NULL,
    PRIMARY KEY (sale_id, number)
);
