services:
  db:
    build: /bin/sh
    command: [/servers/etcd.sh, "--unsafe-no-fsync=${UNSAFE_NO_FSYNC:-false}"]
    scale: 3
    volumes: [/data, "./servers:/servers"]
    healthcheck: { test: curl -f http://localhost:2379/health, interval: 100ms, retries: 300 }
  writers: { command: [server-ledger, etcd, write] }
  reader: { command: [server-ledger, etcd, read] }

# Without fsync, a cluster may never recover, and even an idle one is expensive.
x-simgraph:
  duration: 1m
