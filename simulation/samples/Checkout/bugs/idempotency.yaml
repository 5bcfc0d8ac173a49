# The shop sends charges without an idempotency key. See Shop/Program.cs.
services:
  shop:
    environment:
      BUG: idempotency
