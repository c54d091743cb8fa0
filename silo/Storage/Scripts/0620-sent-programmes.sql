-- True while the calendar that an offering follows does not confirm it.
ALTER TABLE offering_row ADD COLUMN unconfirmed {bool} NOT NULL DEFAULT FALSE;

-- The ids that programs have for offerings and activities. They are not in the event log, so this is no read model.
CREATE TABLE external_item (id {text} PRIMARY KEY, owner {text} NOT NULL, kind {text} NOT NULL, external_id {text} NOT NULL);
CREATE UNIQUE INDEX external_item_key ON external_item (owner, kind, external_id);
CREATE INDEX external_item_owner ON external_item (owner, kind, id);
