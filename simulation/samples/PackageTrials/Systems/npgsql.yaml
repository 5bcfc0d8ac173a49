services:
  server:
    image: postgres:15
    environment: { POSTGRES_HOST_AUTH_METHOD: trust }
    volumes: ["./schema.sql:/docker-entrypoint-initdb.d/schema.sql"]
  me:
    build: ../bin/Release/net10.0/PackageTrials.dll
    command: ["${TRIAL}", server]
    depends_on: [server]
    x-simgraph: { may-leak: true }

x-simgraph:
  workload: me
  unreliable: [server]
  outage-max: 5s
