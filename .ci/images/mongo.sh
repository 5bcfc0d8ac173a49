#!/bin/sh
case $1 in -*) set -- mongod "$@" ;; esac
[ "$1" = mongod ] || exec "$@"
[ "$(id -u)" != 0 ] || exec gosu mongodb "$0" "$@"
if [ -n "$MONGO_INITDB_ROOT_USERNAME" ]; then
    echo "This image has no mongosh, so it cannot create the user $MONGO_INITDB_ROOT_USERNAME." >&2
    exit 1
fi
case "$*" in *--bind_ip*) exec "$@" ;; esac
exec "$@" --bind_ip_all
