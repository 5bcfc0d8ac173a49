CREATE TABLE deposits (id serial PRIMARY KEY, account text NOT NULL, amount integer NOT NULL, reference text UNIQUE);
