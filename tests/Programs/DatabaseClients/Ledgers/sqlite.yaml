# A server commits entries to SQLite under random faults, and its client checks that every acknowledged entry is kept.
services:
  db:
    build: ${CLIENTS:-..}
    command: [sqlite-ledger, wal, "${SYNCHRONOUS:-full}"]
    restart: always
  audit:
    build: ${CLIENTS:-..}
    command: [sqlite-audit, db, "15"]
    depends_on: [db]

x-simgraph:
  workload: audit
  unreliable: [db]
  faults: [crash, power-loss, pause, partition, lose-in-flight, disk-full, write-error]
  outage-max: 2s
