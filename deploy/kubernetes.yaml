# A cluster of three nodes. Push the image of deploy/Containerfile to your registry, and replace YOUR-REGISTRY.
# Then create the cluster, once: kubectl exec simgraph-0 -- simgraph-server init --from 127.0.0.1:9101
# Do not make that a hook or a job, which could run again after volumes are lost. See docs/database/operations.md.
apiVersion: v1
kind: Service
metadata: { name: simgraph }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: simgraph }
  ports: [{ name: node, port: 9101 }, { name: discovery, port: 9201 }, { name: http, port: 8080 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: simgraph }
spec:
  serviceName: simgraph
  replicas: 3
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: simgraph } }
  template:
    metadata: { labels: { app: simgraph } }
    spec:
      terminationGracePeriodSeconds: 120
      securityContext: { fsGroup: 1654 }
      containers:
        - name: node
          image: YOUR-REGISTRY/simgraph-server
          command: [sh, -c]
          args:
            - exec simgraph-server --id $((${HOSTNAME##*-} + 1)) --data /data --listen 0.0.0.0:9101 --advertise $HOSTNAME.simgraph:9101
              --discovery-listen 0.0.0.0:9201 --discover-dns simgraph:9201 --member 1 --member 2 --member 3 --http 0.0.0.0:8080
          livenessProbe: { httpGet: { path: /health/live, port: 8080 } }
          readinessProbe: { httpGet: { path: /health/ready, port: 8080 } }
          volumeMounts: [{ name: data, mountPath: /data }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
