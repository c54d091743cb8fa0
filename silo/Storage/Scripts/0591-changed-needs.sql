-- When a participant's note or answers last changed, until organisers have read them.
ALTER TABLE registrant ADD COLUMN needs_changed {time};
