# One scripted fault instead of random ones: payments books a charge, but the shop never receives the answer.
x-simgraph:
  faults: []
  script:
    - after: { request: 3, from: shop, to: payments }
      fault: drop-answer
