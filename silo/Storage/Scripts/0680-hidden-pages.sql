-- A hidden page keeps its rows, so that its editors and the search for a person still find it.
ALTER TABLE page_text ADD COLUMN hidden {bool} NOT NULL DEFAULT FALSE;
