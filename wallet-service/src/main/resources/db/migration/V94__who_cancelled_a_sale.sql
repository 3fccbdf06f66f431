-- The actor whom the histories of a cancelled sale's transfers name. NULL if an earlier release has cancelled the sale.
ALTER TABLE sale ADD COLUMN cancelled_by TEXT;
