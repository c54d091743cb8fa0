-- rebuild
-- Lists of consultations select by kind, network and topic, and their feeds need dates.
ALTER TABLE consultation_row ADD COLUMN kind {text} NOT NULL DEFAULT 'response';
ALTER TABLE consultation_row ADD COLUMN ready_by {time};
ALTER TABLE consultation_row ADD COLUMN registered {time};
ALTER TABLE consultation_row ADD COLUMN changed {time};
CREATE TABLE consultation_label (
  consultation {text} NOT NULL, kind {text} NOT NULL, value {text} NOT NULL,
  PRIMARY KEY (consultation, kind, value));
-- The time of an oral hearing that its committee gave last.
ALTER TABLE hearing_seen ADD COLUMN held_at {time};
