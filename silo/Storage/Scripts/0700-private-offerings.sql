-- The state that an offering had when its calendar entry turned private. Its dates with seats still follow it.
ALTER TABLE offering_row ADD COLUMN state_before_private {text};
CREATE INDEX offering_row_private ON offering_row (id) WHERE state_before_private IS NOT NULL;
