-- On PostgreSQL, for each table with erasable data: the file "filenode" has nothing of the erasures up to the number
-- "removed", and any later file has nothing of those up to "removable".
CREATE TABLE table_rewrite (
  name {text} PRIMARY KEY,
  filenode {big} NOT NULL,
  removed {big} NOT NULL,
  removable {big} NOT NULL
);
