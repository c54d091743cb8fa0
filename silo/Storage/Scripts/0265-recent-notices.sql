-- Finds the joint texts that have ended lately, for an organisation's tasks.
CREATE INDEX notice_recent ON notice (centre, at);
