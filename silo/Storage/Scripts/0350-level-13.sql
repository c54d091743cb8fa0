-- form 13
-- The grain contracts of 0.11.0 differ, so a program below form 13 cannot share its cluster.
SELECT 1;
