#!/bin/bash
# The first boot does not flush its cookie and some other files, and the server does not start with torn ones.
[ -e "$HOME/.erlang.cookie" ] || (until : 2> /dev/null < /dev/tcp/localhost/5672; do sleep 0.1; done; sync) &
exec /usr/lib/rabbitmq/bin/rabbitmq-server
