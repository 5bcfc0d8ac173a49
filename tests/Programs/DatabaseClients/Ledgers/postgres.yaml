# Two writers add entries under random faults, and a reader then expects every acknowledged entry.
services:
  db:
    image: postgres:${POSTGRES_VERSION:-15}
    command: [postgres, -c, "synchronous_commit=${SYNCHRONOUS_COMMIT:-on}"]
    environment: { POSTGRES_PASSWORD: secret }
    volumes: ["./schema.sql:/docker-entrypoint-initdb.d/schema.sql"]
  writers:
    build: ${CLIENTS:-..}
    command: [server-ledger, postgres, write]
    environment: { ENTRIES: "3" }
    depends_on: { db: { condition: service_healthy } }
  reader:
    build: ${CLIENTS:-..}
    command: [server-ledger, postgres, read]

x-simgraph:
  workload: writers
  check: reader
  history: set
  unreliable: [db]
  faults: [crash, power-loss, pause, partition, lose-in-flight]
  outage-max: 200ms
  duration: 10m
