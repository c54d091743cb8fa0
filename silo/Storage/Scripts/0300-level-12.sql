-- form 12
-- The grain contracts of 0.10.0 differ, so a program below form 12 cannot share its cluster.
SELECT 1;
