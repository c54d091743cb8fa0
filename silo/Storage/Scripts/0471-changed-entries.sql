-- When an entry last changed without a new revision, as when its picture is erased. Earlier events do not have that time.
ALTER TABLE feed_entry ADD COLUMN changed {time};
