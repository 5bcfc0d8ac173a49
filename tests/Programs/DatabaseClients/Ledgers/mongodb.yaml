services:
  db:
    build: ${MONGOD:-/usr/bin/mongod}
    command: [--dbpath, /data, --bind_ip_all, --quiet]
    working_dir: /
    volumes: [/data]
  writers: { command: [server-ledger, mongodb, write], environment: [JOURNAL] }
  reader: { command: [server-ledger, mongodb, read] }
