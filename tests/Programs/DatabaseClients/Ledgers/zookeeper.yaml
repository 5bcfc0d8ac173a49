services:
  db:
    build: /usr/bin/java
    command: >
      -Dzookeeper.forceSync=${FORCE_SYNC:-yes} -Dzookeeper.admin.enableServer=false -Dzookeeper.preAllocSize=64
      -cp /usr/share/java/zookeeper.jar org.apache.zookeeper.server.ZooKeeperServerMain 2181 /data
    volumes: [/data]
  writers: { command: [server-ledger, zookeeper, write] }
  reader: { command: [server-ledger, zookeeper, read] }
