services:
  db:
    image: mariadb:11.8
    command: --idle-transaction-timeout=10 # Otherwise, a client that has vanished keeps its locks for hours.
    environment:
      MARIADB_ROOT_PASSWORD: secret
      MARIADB_DATABASE: theater
      MARIADB_USER: app
      MARIADB_PASSWORD: secret
    volumes: ["./schema.sql:/docker-entrypoint-initdb.d/schema.sql"]
    healthcheck:
      test: [CMD, mariadb-admin, ping, --host=127.0.0.1, --skip-ssl]
      interval: 1s
      retries: 60

  office:
    build: .
    command: [sell]
    environment:
      REPAIRED: ${REPAIRED:-false}
    depends_on: { db: { condition: service_healthy } }

  audit:
    build: .
    command: [audit]
    depends_on: { office: { condition: service_completed_successfully } }

x-simgraph:
  workload: office
  check: audit
  unreliable: [db]
  outage-max: 3s
  duration: 10m
