#!/bin/sh
# RabbitMQ itself reads RABBITMQ_DEFAULT_USER, RABBITMQ_DEFAULT_PASS and RABBITMQ_DEFAULT_VHOST.
[ "$(id -u)" != 0 ] || exec gosu rabbitmq "$@"
exec "$@"
