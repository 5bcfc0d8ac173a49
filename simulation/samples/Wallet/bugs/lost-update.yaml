# Deposits read and write a balance under READ COMMITTED. See Api/Ledger.cs.
services:
  api:
    environment:
      BUG: lost-update
