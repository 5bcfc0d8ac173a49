# An override with a single power loss, directly after an acknowledgment.
x-simgraph:
  faults: !override []
  script:
    - { after: { event: acknowledged, on: writers, number: 4 }, fault: power-loss, on: db, for: 10ms }
