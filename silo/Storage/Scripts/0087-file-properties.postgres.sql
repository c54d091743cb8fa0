-- What readers can find in a file besides its text. "unsearched" has comments, deleted words and properties: they are checked, and never searched.
ALTER TABLE file ADD COLUMN unsearched {text} NOT NULL DEFAULT '', ADD COLUMN authors {text} NOT NULL DEFAULT '', ADD COLUMN title {text} NOT NULL DEFAULT '';
ALTER TABLE file ALTER COLUMN unsearched SET STATISTICS 0, ALTER COLUMN authors SET STATISTICS 0, ALTER COLUMN title SET STATISTICS 0;
-- Scans had one line break for each page, and counted as read.
UPDATE file SET reading = 'nothing' WHERE body !~ '[^[:space:]]';
