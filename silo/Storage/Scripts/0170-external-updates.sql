-- The updates that programs mirror from other websites. Their ids there are erasable texts.
CREATE TABLE external_update (id {text} PRIMARY KEY, owner {text} NOT NULL, id_hash {text} NOT NULL, locked {bool} NOT NULL);
CREATE INDEX external_update_owner ON external_update (owner, id);
