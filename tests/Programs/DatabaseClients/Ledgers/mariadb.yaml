services:
  db:
    build: /bin/sh
    command: [/servers/mariadb.sh, "--innodb-flush-log-at-trx-commit=${FLUSH_LOG_AT_TRX_COMMIT:-1}"]
    volumes: [/data, "./servers:/servers"]
  writers: { command: [server-ledger, mariadb, write] }
  reader: { command: [server-ledger, mariadb, read] }
