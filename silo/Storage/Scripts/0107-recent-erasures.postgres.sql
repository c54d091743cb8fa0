-- Keyed digests of erased words, by which a page that was open during the erasure is kept from storing them again (docs/adr/0054).
-- "item" is the part of a form's address that names the stream. "bases" are digests of the whole texts. Rows are deleted after a week.
CREATE TABLE recent_erasure (
  item {text} NOT NULL, id {text} NOT NULL, stream {text} NOT NULL, at {time} NOT NULL, bases {text} NOT NULL, marks {text} NOT NULL,
  PRIMARY KEY (item, id));
-- The ids of the erasures that the text's page is older than.
ALTER TABLE unsaved_text ADD COLUMN erasures {text} NOT NULL DEFAULT '';
-- ANALYZE would copy digests into the catalogue, where they would stay.
ALTER TABLE recent_erasure ALTER COLUMN bases SET STATISTICS 0, ALTER COLUMN marks SET STATISTICS 0;
