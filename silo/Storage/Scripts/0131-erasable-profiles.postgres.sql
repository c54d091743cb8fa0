-- Profiles can name people now, and the planner's statistics must keep no samples of them.
ALTER TABLE network_row ALTER COLUMN profile TYPE {text}, ALTER COLUMN profile SET STATISTICS 0;
ALTER TABLE member_row ALTER COLUMN profile TYPE {text}, ALTER COLUMN profile SET STATISTICS 0;
