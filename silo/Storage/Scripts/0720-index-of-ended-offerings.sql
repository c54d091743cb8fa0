-- The changes of an ended offering are in no log, and its dates must still lose an address that it withholds.
CREATE INDEX offering_row_ended ON offering_row (changed) WHERE state = 'Ended';
