-- A program's id can hold a name. Its item is found by a digest, so that the id itself can be erased.
ALTER TABLE external_item ADD COLUMN digest {text} NOT NULL DEFAULT '';
UPDATE external_item SET digest = id;
DROP INDEX external_item_key;
CREATE UNIQUE INDEX external_item_key ON external_item (owner, kind, digest);

-- Statistics would keep copies of erased values.
ALTER TABLE external_item ALTER COLUMN external_id SET STATISTICS 0;
CREATE TRIGGER external_id_erased AFTER UPDATE ON external_item
  FOR EACH ROW WHEN (OLD.external_id <> '' AND NEW.external_id = '') EXECUTE FUNCTION remember_erasure('external', '', 'id');
