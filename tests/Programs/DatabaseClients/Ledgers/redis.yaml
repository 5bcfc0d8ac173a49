# Two writers add entries under random faults, and a reader then expects every acknowledged entry.
services:
  db:
    image: redis:7
    command: [redis-server, --appendonly, "yes", --appendfsync, "${APPENDFSYNC:-always}"]
  writers:
    build: ${CLIENTS:-..}
    command: [server-ledger, redis, write]
    environment: { ENTRIES: "3" }
    depends_on: { db: { condition: service_healthy } }
  reader:
    build: ${CLIENTS:-..}
    command: [server-ledger, redis, read]

x-simgraph:
  workload: writers
  check: reader
  history: set
  unreliable: [db]
  faults: [crash, power-loss, pause, partition, lose-in-flight]
  outage-max: 200ms
  duration: 10m
