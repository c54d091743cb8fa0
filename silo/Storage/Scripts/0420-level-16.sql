-- form 16
-- The grain contracts are divided by subject, so a program below form 16 cannot share this one's cluster.
SELECT 1;
