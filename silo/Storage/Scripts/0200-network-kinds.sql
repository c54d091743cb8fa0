-- rebuild
-- Any leader can start networks, so the national one is looked up by its kind.
ALTER TABLE network_row ADD COLUMN kind {text};
CREATE INDEX network_row_by_kind ON network_row (kind, id);
