-- The removals of offerings and joint texts from networks that their owners have not read.
CREATE TABLE network_removal (
  owner {text} NOT NULL,
  item {text} NOT NULL,
  network {text} NOT NULL,
  stream {text} NOT NULL,
  reason_hash {text} NOT NULL,
  PRIMARY KEY (owner, item, network)
);
