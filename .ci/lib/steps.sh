# Runs, measures and counts the steps of .ci/run. The results are in files, because steps also run in background shells.
# shellcheck shell=bash
# shellcheck disable=SC2154 # The prelude sets work.

touch "$work/results" "$work/failures"

# cpu_seconds [PROCESS]: the CPU time of all running and ended processes below the supervisor, except that one and its descendants.
cpu_seconds() {
    { cat /proc/[0-9]*/stat 2> /dev/null || true; } | awk -v top="$SUPERVISOR" -v except="${1:-0}" -v tick="$(getconf CLK_TCK)" '
        { id = $1; sub(/.*\) /, ""); parent[id] = $2; ticks[id] = $12 + $13 + $14 + $15 }
        END {
            for (id in ticks) {
                for (above = id; above in parent && above != top && above != except; ) above = parent[above]
                if (above == top) sum += ticks[id]
            }
            printf "%.0f", sum / tick
        }'
}

# step NAME COMMAND...: prints the CPU time of the command and its children. The time of detached processes, mostly the compiler server,
# stands beside it: steps that overlap share that figure, and the total counts it once.
step() {
    local name=$1 output=$work/step-$BASHPID verdict=passed code=0 TIMEFORMAT='%R %U %S' detached cost
    shift
    echo "== $name: $*"
    detached=$(cpu_seconds $$)
    { time "$@" 2>&1; } 2> "$output.time" | tee "$output" || code=$?
    detached=$(($(cpu_seconds $$) - detached))
    cost=$(tail -n 1 "$output.time" | awk '{ printf "%.0f s, %.0f CPU s", $1, $2 + $3 }')
    [ "$detached" -le 0 ] || cost+=" + $detached in detached processes"
    if [ "$code" -ne 0 ]; then
        verdict=failed
        { echo "== $name failed with exit code $code:"; explain "$output"; } >> "$work/failures"
    fi
    echo "== $name $verdict in $cost"
    printf '%s  %-42s %s\n' "$verdict" "$name" "$cost" >> "$work/results"
}

# What is needed to understand a failure, from a long output: the tests that failed, or the violation, or else the end.
explain() {
    grep -a -E -A 25 '^failed |\[FAIL\]$|: error |^Violations: [^n]' "$1" | head -n 200 || tail -n 40 "$1"
}

# together FIRST SECOND: runs two functions with steps at the same time. The output of the second follows that of the first.
together() {
    local output second code=0
    output=$(mktemp -p "$work")

    # A background job ignores these signals by default. Job control would also restore them, but stop sudo when it asks for a password.
    (trap - INT QUIT; "$2") > "$output" 2>&1 < /dev/null &
    second=$!
    "$1"
    wait "$second" || code=$?
    cat "$output"
    [ "$code" -eq 0 ] || echo "failed  $2 ended between its steps, with exit code $code" >> "$work/results"
}

# A step that several parts need. Only the first caller runs it, and the others do not wait for its end.
step_once() {
    mkdir "$work/once-$1" 2> /dev/null || { [ -d "$work/once-$1" ]; return; }
    step "$@"
}

# Adds up the files that RecordCpuTimeAttribute has written.
expensive_test_classes() {
    compgen -G "$work/times/*/*.tsv" > /dev/null || return 0
    echo "== the 20 test classes with the most CPU time"
    awk -F '\t' '
        { project = FILENAME; gsub(/.*\/|\.tsv$/, "", project); seconds[project ": " $2] += $1 }
        END { for (class in seconds) printf "%5.0f CPU s  %s\n", seconds[class], class }' "$work"/times/*/*.tsv | sort -rn | sed -n 1,20p
}

summarize() {
    expensive_test_classes
    echo "== the steps"
    cat "$work/results" "$work/failures"
    echo "== all steps took $SECONDS s, and $(cpu_seconds) CPU s with the detached processes"
    awk '{ count[$1]++ } END { printf "%d passed, %d failed\n", count["passed"], count["failed"]; exit (count["failed"] > 0) }' \
        "$work/results"
}
