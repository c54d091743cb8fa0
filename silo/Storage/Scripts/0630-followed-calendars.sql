-- The calendar that a centre follows: its encrypted address, which is erased when the centre stops, and its last poll.
-- It is no read model.
CREATE TABLE calendar_poll (centre {text} PRIMARY KEY, address {text}, next {time} NOT NULL, data {text} NOT NULL);
