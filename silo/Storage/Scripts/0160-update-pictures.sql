-- The pictures of updates that have several, or a caption. "hash" names the caption and the credit in "content".
CREATE TABLE update_picture (
  update_id {text} NOT NULL,
  place {big} NOT NULL,
  picture {text} NOT NULL,
  hash {text},
  PRIMARY KEY (update_id, place)
);
