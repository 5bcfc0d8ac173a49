#!/bin/sh
name=$(hostname)
exec etcd --name "$name" --data-dir /data/etcd --logger zap --log-level error \
    --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls "http://$name:2379" \
    --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls "http://$name:2380" \
    --initial-cluster db-1=http://db-1:2380,db-2=http://db-2:2380,db-3=http://db-3:2380 "$@"
