-- Centres that closed down under an earlier release still co-organise coming activities. This is the message with
-- which they leave them. It takes version 1, because the creation of a centre has no message of its own.
INSERT INTO untold (stream, version, message, at)
SELECT j.stream, j.version, '{"telephone":false,"address":false,"closedDown":true}', j.at
FROM centre_row c JOIN journal j ON j.stream = 'centre/o:' || c.id AND j.version = 1
WHERE c.closing IS NOT NULL;
