-- form 19
-- Events, grain contracts and the rules for who reads what have changed. A program below form 19 would show more.
SELECT 1;
