#!/bin/sh
set -eu
set -- --no-defaults --datadir=/data --innodb-log-file-size=4M --innodb-buffer-pool-size=16M --skip-grant-tables "$@"
if [ ! -d /data/ledger ]; then
    # The ledger needs none of the system tables, whose creation would be most of a run.
    mariadbd "$@" --bootstrap << 'END'
create database ledger;
create table ledger.entries (id integer primary key, token double default rand());
END
    sync
fi
exec mariadbd "$@" --socket=/tmp/mysql.sock --skip-name-resolve
