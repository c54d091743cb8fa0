-- "shown" now decides whether a file is served, and a file that a page no longer shows keeps the page's audience.
UPDATE file_use SET audience = 3 WHERE kind = 'page';
