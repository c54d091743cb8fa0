-- What readers can find in a file besides its text. "unsearched" has comments, deleted words and properties: they are checked, and never searched.
ALTER TABLE file ADD COLUMN unsearched {text} NOT NULL DEFAULT '';
ALTER TABLE file ADD COLUMN authors {text} NOT NULL DEFAULT '';
ALTER TABLE file ADD COLUMN title {text} NOT NULL DEFAULT '';
-- Scans had one line break for each page, and counted as read.
UPDATE file SET reading = 'nothing' WHERE trim(body, char(9, 10, 13, 32)) = '';
