-- rebuild
-- The partners and hosts that published activities and offerings name, and what they have said to it.
CREATE TABLE mention (
  item {text} NOT NULL, organisation {text} NOT NULL, owner {text} NOT NULL, role {text} NOT NULL, state {text} NOT NULL,
  PRIMARY KEY (item, organisation));
CREATE INDEX mention_organisation ON mention (organisation, state);
-- Those that have said no; null for none.
ALTER TABLE activity_row ADD COLUMN declined {text};
ALTER TABLE offering_row ADD COLUMN declined_house {text};
