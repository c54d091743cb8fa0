-- form 21
-- Release 0.16.0 cannot share a database with a program below form 21.
SELECT 1;
