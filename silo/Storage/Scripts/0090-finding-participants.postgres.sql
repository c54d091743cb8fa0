-- Digests by which an index finds a participant, so that a new one is not compared with all others (RegistrantDigests).
ALTER TABLE registrant ADD COLUMN name_digest {text};
ALTER TABLE registrant ADD COLUMN email_digest {text};
ALTER TABLE registrant ADD COLUMN phone_digest {text};
-- SQL cannot compute them. A search finds the activity's id too, and compares those rows one by one.
UPDATE registrant SET name_digest = activity,
  email_digest = CASE WHEN email IS NOT NULL THEN activity END, phone_digest = CASE WHEN phone IS NOT NULL THEN activity END
WHERE name IS NOT NULL;
CREATE INDEX registrant_name ON registrant (name_digest) WHERE name_digest IS NOT NULL;
CREATE INDEX registrant_email ON registrant (email_digest) WHERE email_digest IS NOT NULL;
CREATE INDEX registrant_phone ON registrant (phone_digest) WHERE phone_digest IS NOT NULL;
CREATE INDEX registrant_sent_name ON registrant (SUBSTR(sent, 1, 16));
-- No erasure reaches the statistics.
ALTER TABLE registrant ALTER COLUMN name_digest SET STATISTICS 0, ALTER COLUMN email_digest SET STATISTICS 0, ALTER COLUMN phone_digest SET STATISTICS 0;
ALTER INDEX registrant_sent_name ALTER COLUMN 1 SET STATISTICS 0;
