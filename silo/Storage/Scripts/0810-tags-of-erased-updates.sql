-- An erased update has no tags. Its row and labels follow from the events, so this asks for a rebuild, but only in an
-- installation that has such an update.
INSERT INTO installation (name, value)
SELECT 'rebuild-due', '1'
WHERE EXISTS (
  SELECT 1 FROM update_row u WHERE u.redactions <> '[]' AND u.tags <> '[]' AND NOT EXISTS (
    SELECT 1 FROM update_variant v JOIN content c ON c.stream = 'update/u:' || v.update_id AND c.hash = v.hash
    WHERE v.update_id = u.id AND v.revision = u.revision AND NOT c.redacted))
ON CONFLICT (name) DO NOTHING;
