-- Keeps the ids that are derived from external ones from being guessed.
INSERT INTO installation (name, value) VALUES ('external-id-salt', lower(hex(randomblob(16))));
