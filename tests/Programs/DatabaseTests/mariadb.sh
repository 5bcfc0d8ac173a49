#!/bin/sh
set -eu
set -- --no-defaults --datadir=/data --innodb-log-file-size=4M --innodb-buffer-pool-size=16M
{
    echo 'create database ledger;'
    echo 'create database mysql;'
    echo 'use mysql;'
    # The catalog of functions needs the system tables. The path contains "mysql" or "mariadb", depending on the version.
    cat /usr/share/m*/m*_system_tables.sql
} | mariadbd "$@" --bootstrap
exec mariadbd "$@" --socket=/tmp/mysql.sock --skip-name-resolve --skip-grant-tables
