-- form 7
-- A program below form 7 would make replaced private links work again, and let repeated sign-ups tell who comes.
-- A link's code follows from the registration and a salt, which is empty until the link is replaced. "link" and "seat_link" are hashes of the codes.
ALTER TABLE registrant ADD COLUMN link_salt {text} NOT NULL DEFAULT '';
ALTER TABLE registrant ADD COLUMN seat_link {text};
ALTER TABLE registrant ADD COLUMN seat_salt {text} NOT NULL DEFAULT '';
ALTER TABLE registrant ADD COLUMN mails_seat_link {bool} NOT NULL DEFAULT FALSE;
CREATE INDEX registrant_seat_link ON registrant (seat_link, activity, registration);
-- A repeated sign-up that looks like a new one to whoever made it. Organisers get no webhooks and tasks about it.
ALTER TABLE registrant ADD COLUMN concealed {bool} NOT NULL DEFAULT FALSE;
ALTER TABLE registration_notice ADD COLUMN concealed {bool} NOT NULL DEFAULT FALSE;
-- A sign-up from the site that an organiser's list has added to. Anybody can have made it, so its link does not show what the list sent.
ALTER TABLE registrant ADD COLUMN merged {bool} NOT NULL DEFAULT FALSE;
-- The numbers for organisers; null while they are the same as the public ones in "pools".
ALTER TABLE activity_row ADD COLUMN exact_pools {text};
-- A key that only writes knows the people whom the keys before it registered.
CREATE INDEX key_row_successor ON key_row (successor);
