# One scripted fault instead of random ones: PostgreSQL commits the first payment, but the service never receives the answer.
x-simgraph:
  faults: []
  script:
    - after: { event: committing, on: api }
    - after: { request: 1, from: api, to: db }
      fault: drop-answer
