# The shop's second release cannot read the addresses that the first has stored. See ShopV2/StoredOrder.cs.
services:
  shop:
    environment:
      BUG: upgrade
