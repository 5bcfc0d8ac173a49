services:
  db:
    image: postgres:${POSTGRES_VERSION:-15}
    environment: { POSTGRES_PASSWORD: secret }
    ports: ["15432:5432"]
    volumes: ["./schema.sql:/docker-entrypoint-initdb.d/schema.sql"]
