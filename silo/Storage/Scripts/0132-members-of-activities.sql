-- The member organisations that own an activity or were invited to it. They are apart from the centres, who see its participants.
ALTER TABLE activity_row ADD COLUMN members {text};
