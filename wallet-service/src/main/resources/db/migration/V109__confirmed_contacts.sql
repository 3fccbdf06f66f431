-- The address that an approver has last entered for the contact. Whoever changes `public_key` alone ends its confirmation.
ALTER TABLE contact ADD COLUMN confirmed_key VARCHAR(64);
