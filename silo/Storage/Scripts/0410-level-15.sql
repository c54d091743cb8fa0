-- form 15
-- The grain contracts of 0.13.0 differ, so a program below form 15 cannot share its cluster.
SELECT 1;
