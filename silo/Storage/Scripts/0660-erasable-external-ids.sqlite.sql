-- A program's id can hold a name. Its item is found by a digest, so that the id itself can be erased.
ALTER TABLE external_item ADD COLUMN digest {text} NOT NULL DEFAULT '';
UPDATE external_item SET digest = id;
DROP INDEX external_item_key;
CREATE UNIQUE INDEX external_item_key ON external_item (owner, kind, digest);

CREATE TRIGGER external_id_erased AFTER UPDATE ON external_item WHEN OLD.external_id <> '' AND NEW.external_id = '' BEGIN
  INSERT INTO erasure (number, kind, owner, id)
  SELECT max(COALESCE(MAX(number), 0) + 1, unixepoch() * 1000000), 'external', '', OLD.id FROM erasure
  WHERE TRUE ON CONFLICT (kind, owner, id) DO NOTHING;
END;
