-- A keyed hash of a participant's name since its last correction. After an erasure, a list that has the corrected name
-- must not register the person again either.
ALTER TABLE registrant ADD COLUMN corrected_name {text};
ALTER TABLE left_registrant ADD COLUMN corrected_name {text};
