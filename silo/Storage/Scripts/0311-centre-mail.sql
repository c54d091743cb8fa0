-- The open requests that were mailed to a centre's public address, with the name of a task on each line.
CREATE TABLE centre_mail (centre {text} PRIMARY KEY, told {text} NOT NULL);
