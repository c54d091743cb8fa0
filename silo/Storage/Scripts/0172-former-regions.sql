-- The regions that centres have left, so that addresses with such a name keep working.
CREATE TABLE former_region (centre {text} NOT NULL, region {text} NOT NULL, PRIMARY KEY (centre, region));
