-- How often a host was told of a change. Earlier releases told of none.
ALTER TABLE mention ADD COLUMN changes {big} NOT NULL DEFAULT 0;
