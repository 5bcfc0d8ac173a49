x-settings: &settings
  DataFolder: /data
  Logging__LogLevel__Default: Warning

services:
  shop:
    build: ./Shop
    environment:
      <<: *settings
      Payments__Url: http://payments:8080
      Shipping__Url: http://shipping:8080
    volumes: [/data] # Each replica has its own.
    depends_on: [payments, shipping]
    restart: always
    deploy:
      replicas: 2

  payments:
    build: ./Payments
    environment: *settings
    volumes: ["charges:/data"]
    restart: always

  shipping:
    build: ./Shipping
    environment: *settings
    volumes: ["parcels:/data"]
    restart: always

  customers:
    build: ./Customers
    command: [buy, "http://shop:8080"]
    depends_on: [shop]

  audit:
    build: ./Customers
    command: [audit, "http://payments:8080", "http://shipping:8080"]
    depends_on:
      customers:
        condition: service_completed_successfully

volumes:
  charges:
  parcels:

x-simgraph:
  workload: customers
  check: audit
  unreliable: [shop, payments, shipping]
  upgrade:
    shop: ./ShopV2
  history: set
  duration: 30m # Customers never give up, so a system that does not recover must fail by this limit.
