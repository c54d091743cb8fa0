-- The lead of a joint text whose file is fixed and waits to be sent.
ALTER TABLE consultation_row ADD COLUMN unsent_by {text};
CREATE INDEX consultation_row_unsent ON consultation_row (unsent_by) WHERE unsent_by IS NOT NULL;
