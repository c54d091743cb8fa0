-- rebuild
-- The name without case, spaces and punctuation, so that two leaders cannot take the same one at once.
ALTER TABLE network_row ADD COLUMN name_key {text};
