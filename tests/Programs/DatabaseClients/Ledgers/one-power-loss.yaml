# An override for servers whose boot is expensive.
x-simgraph:
  faults: !override []
  script:
    - { after: { event: acknowledged, on: writers, number: 4 }, fault: power-loss, on: db, for: 10ms }
