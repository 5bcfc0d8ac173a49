# Like redis.yaml, but without power losses, because JetStream acknowledges messages before it flushes them.
services:
  db:
    image: nats:2
    command: [--jetstream, --store_dir, /data]
  writers:
    build: ${CLIENTS:-..}
    command: [server-ledger, nats, write]
    environment: { ENTRIES: "3" }
    depends_on: { db: { condition: service_healthy } }
  reader:
    build: ${CLIENTS:-..}
    command: [server-ledger, nats, read]

x-simgraph:
  workload: writers
  check: reader
  history: set
  unreliable: [db]
  faults: [crash, pause, partition, lose-in-flight]
  outage-max: 200ms
  duration: 10m
