services:
  cache:
    image: ${REDIS_IMAGE:-redis:7}
    command: [--requirepass, secret, --timeout, "100"]
