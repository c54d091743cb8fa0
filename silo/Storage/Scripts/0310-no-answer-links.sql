-- form 12
-- A leader's session answers joint texts without a mailed link, so addresses for notifications are no longer confirmed.
DELETE FROM mail WHERE type = 'staff.link';
ALTER TABLE attention DROP COLUMN confirmed;
ALTER TABLE attention DROP COLUMN link;
