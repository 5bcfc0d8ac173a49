#!/bin/sh
# Understands ROOT_PASSWORD, DATABASE, USER and PASSWORD after MARIADB_ or MYSQL_, and /docker-entrypoint-initdb.d/*.sql.
set -e
case $1 in -*) set -- mariadbd "$@" ;; esac
[ "$1" = mariadbd ] || [ "$1" = mysqld ] || exec "$@"
[ "$(id -u)" != 0 ] || exec gosu mysql "$0" "$@"
shift
[ ! -d /var/lib/mysql/mysql ] || exec mariadbd "$@"

mariadb-install-db --datadir=/var/lib/mysql --skip-test-db --force --auth-root-authentication-method=normal "$@" > /dev/null
database=${MARIADB_DATABASE:-$MYSQL_DATABASE} user=${MARIADB_USER:-$MYSQL_USER}
{
    for host in % localhost 127.0.0.1; do
        echo "GRANT ALL ON *.* TO root@'$host' IDENTIFIED BY '${MARIADB_ROOT_PASSWORD:-$MYSQL_ROOT_PASSWORD}' WITH GRANT OPTION;"
    done
    [ -z "$database" ] || printf "%s \`%s\`;\n" 'CREATE DATABASE IF NOT EXISTS' "$database" USE "$database"
    [ -z "$user" ] || echo "CREATE USER '$user' IDENTIFIED BY '${MARIADB_PASSWORD:-$MYSQL_PASSWORD}';"
    [ -z "$user" ] || [ -z "$database" ] || echo "GRANT ALL ON \`$database\`.* TO '$user';"
    for file in /docker-entrypoint-initdb.d/*.sql; do
        [ ! -f "$file" ] || { cat "$file"; echo; }
    done
} > /tmp/first-boot.sql
exec mariadbd "$@" --init-file=/tmp/first-boot.sql
