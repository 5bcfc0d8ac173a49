services:
  web: { build: programs/SimGraph.HostedServices.dll, command: [web, plain] }
  client: { build: programs/SimGraph.HostedServices.dll, command: [call, "http://web/format"], depends_on: [web] }
x-simgraph: { workload: client }
