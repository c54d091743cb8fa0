-- form 9
DROP TABLE picture_file;
-- No copies of keys in the statistics.
ALTER TABLE picture ALTER COLUMN secret SET STATISTICS 0;
