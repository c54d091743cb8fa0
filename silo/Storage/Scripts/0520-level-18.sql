-- form 18
-- Events and grain contracts have new fields, which a program below form 18 would drop.
SELECT 1;
