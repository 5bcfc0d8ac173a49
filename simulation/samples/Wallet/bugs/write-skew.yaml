# Withdrawals check the wallet's sum under REPEATABLE READ. See Api/Ledger.cs.
services:
  api:
    environment:
      BUG: write-skew
