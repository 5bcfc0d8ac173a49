services:
  db:
    image: postgres:${POSTGRES_VERSION:-15}
    command: [postgres, -c, "synchronous_commit=${SYNCHRONOUS_COMMIT:-on}"]
    environment: { POSTGRES_PASSWORD: secret }
    volumes: ["./schema.sql:/docker-entrypoint-initdb.d/schema.sql"]
  writers: { command: [server-ledger, postgres, write] }
  reader: { command: [server-ledger, postgres, read] }
