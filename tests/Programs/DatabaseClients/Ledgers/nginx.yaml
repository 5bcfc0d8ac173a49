# nginx serves a static file, and passes other requests through Node.js to a store in Python.
services:
  db:
    build: /usr/bin/python3
    command: [-B, /servers/store.py]
    environment: [FSYNC]
    volumes: [/data, "./servers:/servers"]
  relay:
    build: ${NODE:-/usr/bin/node}
    command: [/servers/relay.mjs]
    working_dir: /
    # The OpenSSL of Node.js starts differently if cpuid shows rdrand, which only some machines can hide.
    environment: { OPENSSL_ia32cap: "~0x4000000000000000:~0x40000" }
    volumes: ["./servers:/servers"]
  web:
    build: /usr/sbin/nginx
    command: [-e, stderr, -c, /servers/nginx.conf]
    volumes: [/var/lib/nginx, "./servers:/servers"]
  writers: { command: [server-ledger, web, write] }
  reader: { command: [server-ledger, web, read] }

x-simgraph:
  unreliable: [relay, web]
