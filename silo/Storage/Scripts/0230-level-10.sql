-- form 10
-- A program below form 10 cannot read the events of 0.8.0, and would write rows without their new facts.
SELECT 1;
