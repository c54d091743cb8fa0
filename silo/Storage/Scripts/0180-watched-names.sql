-- The names at the upgrade are no change, except where a renaming has not been delivered yet.
INSERT INTO watched (resource, id, version, facts)
SELECT 'name', o.id, o.version, ''
FROM (SELECT id, version FROM centre_row UNION ALL SELECT id, version FROM member_row) o
WHERE o.version > 1 AND NOT EXISTS (SELECT 1 FROM untold m WHERE m.stream = 'renaming/o:' || o.id);
