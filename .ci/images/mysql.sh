#!/bin/sh
# Needs MYSQL_ROOT_PASSWORD, MYSQL_DATABASE, MYSQL_USER and MYSQL_PASSWORD. As in the official image, a temporary server applies them.
set -e
case $1 in -*) set -- mysqld "$@" ;; esac
[ "$1" = mysqld ] || exec "$@"
[ "$(id -u)" != 0 ] || exec gosu mysql "$0" "$@"
[ ! -d /var/lib/mysql/mysql ] || exec "$@"

"$@" --initialize-insecure
"$@" --daemonize --skip-networking
mysql --no-defaults --user root << SQL
CREATE DATABASE \`$MYSQL_DATABASE\`;
CREATE USER root IDENTIFIED BY '$MYSQL_ROOT_PASSWORD', '$MYSQL_USER' IDENTIFIED BY '$MYSQL_PASSWORD';
GRANT ALL ON *.* TO root WITH GRANT OPTION;
GRANT ALL ON \`$MYSQL_DATABASE\`.* TO '$MYSQL_USER';
SQL
mysqladmin --no-defaults --user root shutdown
exec "$@"
