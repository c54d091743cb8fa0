-- form 14
-- The grain contracts of 0.12.0 differ, so a program below form 14 cannot share its cluster.
SELECT 1;
