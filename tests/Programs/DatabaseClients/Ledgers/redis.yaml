services:
  db:
    image: redis:7
    command: [redis-server, --appendonly, "yes", --appendfsync, "${APPENDFSYNC:-always}"]
  writers: { command: [server-ledger, redis, write] }
  reader: { command: [server-ledger, redis, read] }
