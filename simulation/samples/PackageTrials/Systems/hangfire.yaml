x-program: &program
  build: ../bin/Release/net10.0/PackageTrials.dll
  x-simgraph: { may-leak: true }

services:
  server:
    image: postgres:15
    environment: { POSTGRES_HOST_AUTH_METHOD: trust }
    volumes: ["./schema.sql:/docker-entrypoint-initdb.d/schema.sql"]
  install:
    <<: *program
    command: [install, hangfire, server]
    depends_on: { server: { condition: service_healthy } }
  worker:
    <<: *program
    command: [work, hangfire, server]
    depends_on: { install: { condition: service_completed_successfully } }
  me:
    <<: *program
    command: ["${TRIAL}", server]
    depends_on: [worker]

x-simgraph:
  workload: me
  unreliable: [server, worker]
  outage-max: 5s
