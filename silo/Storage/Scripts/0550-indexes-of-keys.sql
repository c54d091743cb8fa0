-- Each list of a leader's tasks reads the organisation's API keys, which are few among its sessions and links.
CREATE INDEX key_row_api ON key_row (organisation, successor) WHERE revoked IS NULL AND request NOT LIKE '%"purpose":"%';

-- A new sign-in link ends the person's earlier ones, which are at most a week old.
CREATE INDEX key_row_issued ON key_row (person, issued);
