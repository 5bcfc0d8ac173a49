services:
  server:
    image: redis:7
    command: [--save, "", --hz, "1"]
  me:
    build: ../bin/Release/net10.0/PackageTrials.dll
    command: ["${TRIAL}", server]
    depends_on: [server]
    x-simgraph: { may-leak: true }

x-simgraph:
  workload: me
  unreliable: [server]
  outage-max: 5s
