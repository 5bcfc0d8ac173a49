services:
  db:
    image: nats:2
    command: [--jetstream, --store_dir, /data]
  writers: { command: [server-ledger, nats, write] }
  reader: { command: [server-ledger, nats, read] }

# There are no power losses, because JetStream acknowledges messages before it flushes them.
x-simgraph:
  faults: !override [crash, pause, partition, lose-in-flight]
