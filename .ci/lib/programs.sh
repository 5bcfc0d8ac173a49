# Installs the Debian packages that .ci/run needs.
# shellcheck shell=bash

# The slow tests and the other checks need these. sh, setsid, flock, unshare and the like are part of every Debian system.
install_programs() {
    local missing=()
    command -v initdb || compgen -G '/usr/lib/postgresql/*/bin/initdb' || missing+=(postgresql)
    command -v redis-server || missing+=(redis-server)
    command -v nats-server || command -v /usr/sbin/nats-server || missing+=(nats-server)
    command -v /usr/bin/python3 || missing+=(python3)
    command -v /usr/sbin/mariadbd || missing+=(mariadb-server-core)
    command -v git || missing+=(git)
    command -v ps || missing+=(procps)
    compgen -G '/usr/lib/*/libseccomp.so.2' || missing+=(libseccomp2)
    command -v chromium || missing+=(chromium fonts-dejavu-core)
    command -v jq || missing+=(jq)
    command -v shellcheck || missing+=(shellcheck)
    [ ${#missing[@]} -eq 0 ] || install_packages "${missing[@]}"
}

install_packages() {
    # shellcheck disable=SC2016 # The inner shell expands the variables.
    [ "$(dpkg-query -W -f '${db:Status-Status}\n' "$@" 2>&1 | sort -u)" = installed ] || as_root sh -ec '
        # The servers run only inside the simulator, so a temporary policy keeps their packages from starting them.
        policy=/usr/sbin/policy-rc.d
        if [ ! -e $policy ]; then
            trap "rm -f $policy" EXIT
            trap "exit 1" HUP INT TERM
            printf "#!/bin/sh\nexit 101\n" > $policy
            chmod +x $policy
        fi
        apt-get update
        DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends "$@"' sh "$@"
}
