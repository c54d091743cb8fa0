-- form 8
-- rebuild
-- A program below form 8 cannot read the events of 0.6.0, and would write rows without their new facts.
SELECT 1;
