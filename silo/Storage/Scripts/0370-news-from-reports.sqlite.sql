-- The activity from whose minutes an update was made, so that its report can link to the update.
INSERT INTO update_label (kind, value, dated, update_id)
SELECT 'made-from', json_extract(j.payload, '$.source.activity'), u.dated, u.id
FROM update_row u JOIN journal j ON j.stream = 'update/u:' || u.id AND j.version = 1
WHERE u.state <> 'deleted' AND json_extract(j.payload, '$.source.activity') IS NOT NULL;
