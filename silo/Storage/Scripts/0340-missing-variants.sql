-- Release 0.9.0 listed no texts for a revision that changed only the URL of an imported post.
-- Such a revision has the texts of the one before it, which can be of the same kind.
WITH RECURSIVE missing (update_id, revision, place, language, hash) AS (
  SELECT v.update_id, v.revision + 1, v.place, v.language, v.hash
  FROM update_variant v JOIN update_row u ON u.id = v.update_id AND u.revision > v.revision
  WHERE NOT EXISTS (SELECT 1 FROM update_variant n WHERE n.update_id = v.update_id AND n.revision = v.revision + 1)
  UNION ALL
  SELECT m.update_id, m.revision + 1, m.place, m.language, m.hash
  FROM missing m JOIN update_row u ON u.id = m.update_id AND u.revision > m.revision
  WHERE NOT EXISTS (SELECT 1 FROM update_variant n WHERE n.update_id = m.update_id AND n.revision = m.revision + 1)
)
INSERT INTO update_variant (update_id, revision, place, language, hash)
SELECT update_id, revision, place, language, hash FROM missing;
