-- Tags are now compared without a leading #. Their labels and search terms need the events, so this asks for a rebuild,
-- but only in an installation that has such a tag.
INSERT INTO installation (name, value)
SELECT 'rebuild-due', '1'
WHERE EXISTS (SELECT 1 FROM update_label WHERE kind IN ('tag', 'former.tag') AND value LIKE '#%')
   OR EXISTS (SELECT 1 FROM activity_label WHERE kind LIKE '%tag' AND value LIKE '#%')
   OR EXISTS (SELECT 1 FROM offering_row WHERE facts LIKE '%"tags":[%#%')
ON CONFLICT (name) DO NOTHING;
