services:
  db:
    build: ${KAFKA_SERVICE:-../../KafkaService/KafkaService.cs}
    hostname: web
    healthcheck: { test: nc -z localhost 8080, interval: 100ms, retries: 300 }
    x-simgraph: { native: true }
  writers: { command: [server-ledger, web, write] }
  reader: { command: [server-ledger, web, read] }

# The broker keeps its messages in the memory of the service.
x-simgraph:
  faults: !override [pause, partition, lose-in-flight]
