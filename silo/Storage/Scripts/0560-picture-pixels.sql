-- Finds an organisation's other copies of a photo: they have the same "owner" and the same "pixels".
-- "pixels" is the SHA-256 of the widest stored size, in hexadecimal. That file is encoded from the decoded pixels alone,
-- so the upload's metadata and the caption make no difference. Both columns are null only for a picture whose file or
-- first event is missing. For pictures of earlier releases, PictureDigests fills them right after this script.
ALTER TABLE picture ADD COLUMN owner {text};
ALTER TABLE picture ADD COLUMN pixels {text};
CREATE INDEX picture_pixels ON picture (owner, pixels);
