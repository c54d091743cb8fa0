-- form 9
-- rebuild
-- A program below form 9 cannot read the events of 0.7.0, and would write rows without their new facts.
SELECT 1;
