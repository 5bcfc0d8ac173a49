CREATE TABLE "Accounts" (
    "Id" integer PRIMARY KEY,
    "WalletId" integer NOT NULL,
    "Cents" integer NOT NULL DEFAULT 0,
    "Version" integer NOT NULL DEFAULT 0
);

CREATE TABLE "Payments" (
    "Number" integer GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    "Id" integer NOT NULL,
    "AccountId" integer NOT NULL REFERENCES "Accounts",
    "Cents" integer NOT NULL
);

-- Wallet 1 has the accounts 10 and 11, and so on.
INSERT INTO "Accounts" ("Id", "WalletId") SELECT 10 * wallet + n, wallet FROM generate_series(1, 3) wallet, generate_series(0, 1) n;
