-- Whether a person has shown that they read the address, and the last link that was mailed to it, without its code.
ALTER TABLE attention ADD COLUMN confirmed {bool} NOT NULL DEFAULT FALSE;
ALTER TABLE attention ADD COLUMN link {text} NOT NULL DEFAULT '';
