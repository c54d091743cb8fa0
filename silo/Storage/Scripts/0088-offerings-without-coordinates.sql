-- The agenda places an offering by its town, its address and its centre, so its row needs no coordinates.
DROP INDEX offering_place;
ALTER TABLE offering_row DROP COLUMN latitude;
ALTER TABLE offering_row DROP COLUMN longitude;
