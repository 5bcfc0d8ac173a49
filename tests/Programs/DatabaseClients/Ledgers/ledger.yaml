# Two writers add entries under random faults, and a reader then expects every acknowledged entry. A second file adds the server.
services:
  writers:
    build: ${CLIENTS:-..}
    environment: { ENTRIES: "3" }
    depends_on: { db: { condition: service_healthy } }
  reader:
    build: ${CLIENTS:-..}

x-simgraph:
  workload: writers
  check: reader
  history: set
  unreliable: [db]
  faults: [crash, power-loss, pause, partition, lose-in-flight]
  outage-max: 200ms
  duration: 10m
