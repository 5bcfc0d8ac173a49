services:
  db:
    build: /bin/bash
    command: [/servers/rabbitmq.sh]
    environment:
      HOME: /var/lib/rabbitmq
      LANG: C.UTF-8
      RABBITMQ_CONFIG_FILE: /servers/rabbitmq.config
      RABBITMQ_LOGS: "-"
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: +IOs false +SDio 1
    volumes: [/var/lib/rabbitmq, /var/log/rabbitmq, /etc/rabbitmq, "./servers:/servers"]
    healthcheck: { test: nc -z localhost 5672, interval: 200ms, retries: 300 }
  writers: { command: [server-ledger, rabbitmq, write], environment: [CONFIRMS] }
  reader: { command: [server-ledger, rabbitmq, read] }

# Each restart would double the cost of a run.
x-simgraph:
  faults: !override [pause, partition, lose-in-flight]
