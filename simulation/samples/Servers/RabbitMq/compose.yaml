services:
  broker:
    image: rabbitmq:4.0
    healthcheck:
      test: [CMD, bash, -c, "</dev/tcp/localhost/5672"]
      interval: 1s
      retries: 60

  shop:
    build: .
    command: [publish]
    depends_on: { broker: { condition: service_healthy } }

  billing:
    build: .
    command: [bill]
    environment:
      REPAIRED: ${REPAIRED:-false}
    depends_on: { shop: { condition: service_completed_successfully } }

x-simgraph:
  workload: shop
  check: billing
  outage-max: 3s
  duration: 10m
