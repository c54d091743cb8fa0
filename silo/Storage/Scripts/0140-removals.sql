-- Steps that took access or publicity away, by ids alone. erased.log gets them, so that a restore can repeat them.
-- "due" is true while a restore has yet to repeat a step, and "repeated" if the last restore changed something by it.
CREATE TABLE removal (
  stream {text} NOT NULL, step {text} NOT NULL, number {big} NOT NULL, reversed {bool} NOT NULL,
  due {bool} NOT NULL DEFAULT FALSE, repeated {bool} NOT NULL DEFAULT FALSE,
  PRIMARY KEY (stream, step));
CREATE INDEX removal_number ON removal (number);

-- An erasure stays out of erased.log while this is its number. Erasing the same thing again gives it another number.
ALTER TABLE erasure ADD COLUMN unlogged {big} NOT NULL DEFAULT 0;

-- What staff have to look at after a restore. An empty organisation means the editors of the whole site.
CREATE TABLE restore_task (
  organisation {text} NOT NULL, type {text} NOT NULL, stream {text} NOT NULL, detail {text} NOT NULL,
  PRIMARY KEY (organisation, type, stream, detail));

-- The end of a time to answer that began again after downtime, so that it does so only once.
ALTER TABLE registrant ADD COLUMN renewed_until {time};
