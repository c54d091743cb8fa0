-- What an update announces. The id of the command that created an announcement begins with the id of its source.
ALTER TABLE update_row ADD COLUMN announced_activity {text};
ALTER TABLE update_row ADD COLUMN announced_text {text};

UPDATE update_row SET announced_activity = substr(j.command, 1, strpos(j.command, ':announce') - 1)
FROM journal j
WHERE j.stream = 'update/u:' || update_row.id AND j.version = 1
  AND j.organisation IS NULL AND j.command LIKE 'act-%:announce%';

UPDATE update_row SET announced_text = substr(j.command, 1, strpos(j.command, ':announce') - 1)
FROM journal j
WHERE j.stream = 'update/u:' || update_row.id AND j.version = 1
  AND j.organisation IS NULL AND j.command LIKE 'con-%:announce%';
