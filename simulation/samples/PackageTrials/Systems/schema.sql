CREATE TABLE done (id text NOT NULL);
