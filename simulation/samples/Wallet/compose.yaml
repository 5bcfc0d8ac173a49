services:
  db:
    image: postgres:15
    environment:
      POSTGRES_PASSWORD: secret
    volumes: ["./schema.sql:/docker-entrypoint-initdb.d/schema.sql"]
    healthcheck:
      test: [CMD, pg_isready]
      interval: 1s

  cache:
    image: redis:7

  api:
    build: ./Api
    environment:
      ConnectionStrings__Database: Host=db;Username=postgres;Password=secret;Timeout=2;Command Timeout=2;GSS Encryption Mode=Disable
      ConnectionStrings__Cache: cache,abortConnect=false,asyncTimeout=2000
      Logging__LogLevel__Default: Warning
      Logging__LogLevel__Microsoft.EntityFrameworkCore: None
    depends_on:
      db:
        condition: service_healthy
      cache:
        condition: service_started

  holders:
    build: ./Holders
    command: [pay, "http://api:8080"]
    depends_on: [api]

  audit:
    build: ./Holders
    command: [audit, "http://api:8080"]
    depends_on:
      holders:
        condition: service_completed_successfully

x-simgraph:
  workload: holders
  check: audit
  unreliable: [db]
  outage-max: 3s # Longer than the service's timeouts. Real servers use CPU time while they wait, so long outages are expensive.
  duration: 10m # The holders never give up, so a system that does not recover must fail by this limit.
