services:
  db:
    image: mongo:8.3

  signups:
    build: .
    command: [register]
    environment:
      REPAIRED: ${REPAIRED:-false}
    depends_on: [db]

  audit:
    build: .
    command: [audit]
    depends_on: { signups: { condition: service_completed_successfully } }

x-simgraph:
  workload: signups
  check: audit
  unreliable: [db]
  outage-max: 3s
  duration: 10m
