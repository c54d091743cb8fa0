-- The readable part of a page's address. It is no part of the read model: it can have a name, so no event has it.
CREATE TABLE page_slug (page_id {text} NOT NULL PRIMARY KEY, slug {text} NOT NULL);
