# Servers need x64, also where the host has another processor.
FROM --platform=linux/amd64 mcr.microsoft.com/dotnet/sdk:11.0

# The programs that the slow tests need. The image already has git.
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
        mariadb-server-core nats-server postgresql python3 redis-server strace \
    && rm -rf /var/lib/apt/lists/*
