# shellcheck shell=bash

log=log

# expect CODE PATTERN COMMAND...: ends the script unless the command has that exit code and prints a match of the pattern.
# Leaves the output in $log (by default ./log), and the first match in $matched.
expect() {
    local code=0
    "${@:3}" > "$log" 2>&1 || code=$?
    matched=$(grep -a -m 1 -oE "$2" "$log" | sed -n 1p) || true
    if [ "$code" -ne "$1" ] || [ -z "$matched" ]; then
        cat "$log"
        echo "FAILED: '${*:3}' has exit code $code, and should have $1 and print '$2'"
        exit 1
    fi
    echo "ok: $(grep -a -m 1 -E "$2" "$log")"
}
