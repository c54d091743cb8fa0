-- form 20
-- A grain contract has changed. A program below form 20 would leave a withheld street on an offering's dates.
SELECT 1;
