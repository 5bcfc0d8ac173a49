# An override with five power losses in each run: directly after an acknowledgment, or after a write that has not been flushed yet.
services:
  writers:
    environment: { ENTRIES: "10" }

x-simgraph:
  faults: !override []
  script:
    - &after-acknowledgment { after: { event: acknowledged, on: writers, number: 2 }, fault: power-loss, on: db, for: 10ms }
    - &recovery { after: { event: acknowledged, on: writers } }
    - &after-write { after: { event: write, on: db, number: 2 }, fault: power-loss, on: db, for: 10ms }
    - *after-acknowledgment
    - *recovery
    - *after-write
    - *after-acknowledgment
