-- rebuild
-- The name without case, spaces and punctuation, as for networks.
ALTER TABLE member_row ADD COLUMN name_key {text};
