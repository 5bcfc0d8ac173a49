# The shop stores an order and then calls shipping, instead of using an outbox. See Shop/Program.cs.
services:
  shop:
    environment:
      BUG: outbox
