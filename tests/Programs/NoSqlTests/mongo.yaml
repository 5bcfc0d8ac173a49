# MongoServer.cs adds a user to the first process, within ten virtual seconds. The second demands passwords.
services:
  db:
    build: /bin/sh
    command:
      - -c
      - |
        ${MONGOD} --dbpath /data --bind_ip_all --quiet --port 27018 &
        sleep 10; kill $$!; wait
        exec ${MONGOD} --dbpath /data --bind_ip_all --quiet --auth
    environment: { MONGO_INITDB_ROOT_USERNAME: owner, MONGO_INITDB_ROOT_PASSWORD: secret }
    working_dir: /
    volumes: [/data]
