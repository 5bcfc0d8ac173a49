# The installed MariaDB, with the empty database "ledger".
services:
  db:
    build: /bin/sh
    command: [/mariadb.sh]
    environment: { MYSQL_ROOT_PASSWORD: secret }
    volumes: [/data, "./mariadb.sh:/mariadb.sh"]
