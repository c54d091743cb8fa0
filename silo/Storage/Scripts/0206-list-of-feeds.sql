-- The list of feeds goes along the primary key, because nearly all of them are public.
DROP INDEX feed_row_public;
