# EF Core's execution strategy repeats a transaction whose commit has succeeded. See Api/Ledger.cs.
services:
  api:
    environment:
      BUG: commit-retry
