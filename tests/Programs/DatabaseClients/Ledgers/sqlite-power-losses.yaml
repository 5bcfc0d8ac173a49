# An override with five power losses in each run: directly after an answer, or after a write that has not been flushed yet.
x-simgraph:
  faults: !override []
  script:
    - &after-answer { after: { answer: 2, from: db }, fault: power-loss, on: db, for: 10ms }
    - &recovery { after: { answer: 1, from: db } }
    - &after-write { after: { event: write, on: db, number: 2 }, fault: power-loss, on: db, for: 10ms }
    - *after-answer
    - *recovery
    - *after-write
    - *after-answer
