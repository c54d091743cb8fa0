-- form 9
DROP TABLE picture_file;
