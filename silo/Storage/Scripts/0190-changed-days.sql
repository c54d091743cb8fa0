-- What an activity stores about whether people should ring first; null for nothing.
ALTER TABLE activity_row ADD COLUMN doubts {text};
-- What a change did to a participant's days, and the last such notice of which an e-mail has told them.
ALTER TABLE registration_notice ADD COLUMN difference {text};
ALTER TABLE registrant ADD COLUMN told_seq {big};
