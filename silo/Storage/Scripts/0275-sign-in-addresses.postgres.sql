-- The e-mail addresses that sign staff in. An address is 'pending', then 'confirmed', and 'replaced' until it has been told so.
-- The last sign-in link is a key, whose secret is not stored. `mails` has the times of the last day's e-mails.
CREATE TABLE sign_in_address (
  id {text} PRIMARY KEY, person {text} NOT NULL, organisation {text} NOT NULL, address {text} NOT NULL, state {text} NOT NULL,
  language {text} NOT NULL, session {text} NOT NULL, at {time} NOT NULL,
  link {text}, link_requested {time}, link_page {text}, mails {text} NOT NULL DEFAULT '[]');
CREATE INDEX sign_in_address_holder ON sign_in_address (organisation, person);
CREATE INDEX sign_in_address_lookup ON sign_in_address (address);
-- ANALYZE would copy addresses into the catalogue, where no erasure reaches them.
ALTER TABLE sign_in_address ALTER COLUMN address SET STATISTICS 0;
