# The scripts of .ci include this file first. It changes to the root of the clone, and creates the folder $work, which ends with the script.
# Most of them need a Release build. The variable SIMGRAPH can name another command than the tool of that build.
# shellcheck shell=bash
# shellcheck disable=SC2034 # The including scripts use the variables.
set -euo pipefail

folder_of_caller=$PWD
this_script=$(realpath "$0")
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
root=$PWD
built=bin/Release/net11.0
tool=$root/soak/$built/simgraph.dll
tools_program=$root/tests/Tools/$built/simgraph-tools.dll
simgraph=(dotnet "$tool")
[ -z "${SIMGRAPH:-}" ] || read -ra simgraph <<< "$SIMGRAPH"

# No check may depend on a container registry.
export SIMGRAPH_PULL=never

work=$(mktemp -d)
log=$work/log

# A script that has more to clean up defines this function again.
at_exit() { :; }
trap 'at_exit || true; rm -rf --one-file-system "$work"' EXIT

# Like exec, which would skip the trap.
replace_with() {
    rm -rf "$work"
    exec "$@"
}

fail() {
    echo "FAILED: $1" >&2
    exit 1
}

# Ends the script with the comment at its top.
usage() {
    sed -n '1d; /^#/!q; s/^# \?//p' "$this_script" >&2
    exit 1
}

# Resolves a path from the command line.
absolute() {
    (cd "$folder_of_caller" && realpath -m -- "$1")
}

# expect CODE PATTERN COMMAND...: ends the script unless the command has that exit code and prints a match of the pattern.
# Leaves the output in $log, and the first match in $matched.
expect() {
    local code=0
    "${@:3}" > "$log" 2>&1 || code=$?
    matched=$(grep -a -m 1 -oE "$2" "$log" | sed -n 1p) || true
    if [ "$code" -ne "$1" ] || [ -z "$matched" ]; then
        cat "$log"
        fail "'${*:3}' has exit code $code, and should have $1 and print '$2'"
    fi
    echo "ok: $(grep -a -m 1 -E "$2" "$log")"
}

# shows PATTERN: ends the script unless $log has a matching line.
shows() {
    grep -a -m 1 -E "$1" "$log" || { cat "$log"; fail "no line matches '$1'"; }
}

as_root() {
    if [ "$(id -u)" -eq 0 ]; then "$@"; else sudo "$@"; fi
}

# copy_sources FROM TO [PATTERN...]: copies the files that git does not ignore.
copy_sources() {
    mkdir -p "$2"
    git -C "$1" ls-files -z --cached --others --exclude-standard -- "${@:3}" | tar -c -C "$1" --null -T - | tar -x -C "$2"
}

install_node_modules() {
    [ "$1/node_modules/.package-lock.json" -nt "$1/package-lock.json" ] \
        || npm ci --prefix "$1" --engine-strict --prefer-offline --ignore-scripts --no-audit --no-fund --loglevel error
}

# install_from_conda FOLDER PACKAGE...
install_from_conda() {
    micromamba create --quiet --yes --prefix "$1" --override-channels --channel conda-forge "${@:2}"
}
