-- An erasure looks for updates with the same body. Its length finds the few candidates, and is no copy of the words.
CREATE INDEX content_body_length ON content (length(rtrim(body, {blanks})))
WHERE stream LIKE 'update/u:%' AND title <> '';
