-- rebuild
-- Every sign-up is real, so there is one set of numbers.
ALTER TABLE activity_row DROP COLUMN exact_pools;
-- A course lives until its last day. "history" has the days that were held or dropped before it changed.
ALTER TABLE activity_row ADD COLUMN ends {time};
ALTER TABLE activity_row ADD COLUMN history {text};
CREATE INDEX activity_row_ends ON activity_row (ends);
-- Dates that feeds show as cancelled, and the end of the last one.
ALTER TABLE offering_row ADD COLUMN dropped {text};
ALTER TABLE offering_row ADD COLUMN dropped_until {time};
CREATE INDEX offering_row_dropped ON offering_row (dropped_until);
-- Participants whom organisers may have to contact.
CREATE TABLE follow_up (
  activity {text} NOT NULL, registration {text} NOT NULL, kind {text} NOT NULL,
  PRIMARY KEY (activity, registration, kind));
-- When somebody last asked for the private link to be sent again.
ALTER TABLE registrant ADD COLUMN link_resent {time};
-- Houses and offerings as activities last heard of them. "pending" is a change that is being passed on.
CREATE TABLE watched (resource {text} NOT NULL, id {text} NOT NULL, version {big} NOT NULL, facts {text} NOT NULL, pending {text},
  PRIMARY KEY (resource, id));
