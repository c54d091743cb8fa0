-- The activity from whose minutes an update was made, so that its report can link to the update.
INSERT INTO update_label (kind, value, dated, update_id)
SELECT 'made-from', j.payload::jsonb -> 'source' ->> 'activity', u.dated, u.id
FROM update_row u JOIN journal j ON j.stream = 'update/u:' || u.id AND j.version = 1
WHERE u.state <> 'deleted' AND j.payload::jsonb -> 'source' ->> 'activity' IS NOT NULL;
