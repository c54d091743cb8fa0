-- form 11
-- A program below form 11 cannot read the events of 0.9.0, and would write rows without their new facts.
SELECT 1;
