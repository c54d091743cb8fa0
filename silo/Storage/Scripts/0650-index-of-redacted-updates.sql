-- The desk's list of removed updates has those whose texts were all erased, which are few among the published ones.
CREATE INDEX update_row_redacted ON update_row (id) WHERE redactions <> '[]';
