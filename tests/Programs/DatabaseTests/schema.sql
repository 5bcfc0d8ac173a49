CREATE TABLE deposits (id serial PRIMARY KEY, account text NOT NULL, amount integer NOT NULL, reference text UNIQUE);
CREATE TABLE accounts (id integer PRIMARY KEY, balance integer NOT NULL);
INSERT INTO accounts VALUES (1, 100), (2, 0);
