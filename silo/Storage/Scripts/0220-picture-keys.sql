-- Each size of a picture becomes a row of file_part, encrypted with "secret". "heights" begins with the narrowest.
-- PictureEncryption fills them right after this script.
ALTER TABLE picture ADD COLUMN secret {text} NOT NULL DEFAULT '';
ALTER TABLE picture ADD COLUMN heights {text} NOT NULL DEFAULT '';
