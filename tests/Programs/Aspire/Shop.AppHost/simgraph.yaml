x-simgraph:
  workload: customer
  faults: []
