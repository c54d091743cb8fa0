-- An erasure deletes the old addresses of its update, because a website makes them from the title.
CREATE INDEX old_address_target ON old_address (target);

-- Earlier releases kept them. An address with a query has only the post's number.
DELETE FROM old_address WHERE path NOT LIKE '%?%' AND target IN (
  SELECT '/nyheter/' || u.id FROM update_row u WHERE u.redactions <> '[]' AND NOT EXISTS (
    SELECT 1 FROM update_variant v
    JOIN content c ON c.stream = 'update/u:' || v.update_id AND c.hash = v.hash AND NOT c.redacted
    WHERE v.update_id = u.id));
