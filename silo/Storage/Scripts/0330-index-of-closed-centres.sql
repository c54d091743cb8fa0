-- Every search leaves out the pages of closed centres.
CREATE INDEX centre_row_closed ON centre_row (id) WHERE closing IS NOT NULL;
