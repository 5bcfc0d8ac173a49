# The check of a commit. Each function part_NAME can run alone, as `.ci/run NAME`, and is a job of the workflow.
# shellcheck shell=bash
# shellcheck disable=SC2154 # .ci/run and the prelude set build_options, root, seed, simgraph, tools_program and work.

# All parts on one machine. A part that leaves a core free runs beside another. The scenarios have a time budget, so they run alone.
# The quick tests build again, which replaces files of the Coyote tests, so nothing that starts those can run beside them.
check_commit() {
    together build_solution part_lint
    together part_quick-tests build_other_projects
    together part_slow-tests beside_slow_tests
    part_scenarios
}

# The tests of hosting run one at a time, and each of these parts mostly uses one core. The other slow tests come last, and the side that
# is ready first runs them.
beside_slow_tests() {
    part_builds
    part_reports
    other_slow_tests
}

part_lint() {
    get_programs
    step "planted defects apply" planted_defects_apply
    step "nightly parts are listed" compare_nightly_parts
    step "figures are listed" .ci/measure/figures --list
    step "shell" .ci/lint/shell
    step "python" .ci/lint/python
    step "javascript" .ci/lint/javascript
}

part_quick-tests() {
    prepare
    step "tests" with_cpu_times quick dotnet test -c Release
}

part_slow-tests() {
    prepare
    integration_tests "tests of hosting" --filter-namespace
    other_slow_tests
}

# integration_tests NAME FILTER: one half of that project, so that each core can have one. A filter replaces the choice of the tier.
integration_tests() {
    step_once "$1" with_cpu_times "$1" \
        dotnet test -c Release --no-build --project tests/Integration "$2" 'SimGraph.Tests.Hosting*' --filter-not-trait 'nightly=*'
}

other_slow_tests() {
    integration_tests "other integration tests" --filter-not-namespace
    step_once "other slow tests" \
        with_cpu_times slow SIMGRAPH_TESTS=slow OmittedTestProject=SimGraph.Integration.Tests dotnet test -c Release --no-build
}

part_reports() {
    prepare
    step "action" .ci/checks/action --no-search
    step "viewer" .ci/checks/viewer viewer navigation
}

part_builds() {
    prepare
    step "the example of the README" with_shared_compiler .ci/checks/tutorial README.md
    step "a planted defect is found" mutants --only W06
    build_other_projects
}

build_other_projects() {
    local project

    # The solution lists these but does not build them, because their packages are large. It has built their references.
    for project in tests/Benchmarks/Peers simulation/samples/KnownBugs; do
        step_once "build ${project##*/}" .ci/compile build -c Release --no-dependencies -p:RestoreRecursive=false "$project"
    done
    step_once "build install.cs" .ci/compile build install.cs -p:RunAnalyzers=true
}

part_scenarios() {
    build_solution
    explore swarm 15
}

prepare() { together build_solution get_programs; }

build_solution() {
    step_once "restore" .ci/compile restore
    step_once "build" .ci/compile build -c Release --no-restore "${build_options[@]}"
}

get_programs() { step_once "programs" install_programs; }

with_shared_compiler() { env CustomAfterMicrosoftCommonProps="$root/.ci/lib/shared-compiler.props" "$@"; }

# The processes that the tests start, and the build tools, end before profiled code would pay. The tests choose their own caches.
with_test_settings() { with_shared_compiler env -u XDG_CACHE_HOME SIMGRAPH_KILLS=40 DOTNET_TieredPGO=0 "$@"; }

# with_cpu_times FOLDER COMMAND...: the summary lists the most expensive classes of all folders.
with_cpu_times() { with_test_settings TEST_CPU_TIMES="$work/times/$1" "${@:2}"; }

mutants() { .ci/compile "$tools_program" mutants --no-build --jobs 1 "$@"; }

planted_defects_apply() {
    local patch
    for patch in properties/planted/{.,edits,undetected,reverted}/*.patch; do
        git apply --check "$patch" || return 1
    done
}

# The contributing guide lists exactly the parts that exist. A test that is marked for a part which omits its project would never run.
compare_nightly_parts() {
    local listed project part
    listed=$(sed -n '/^## Nightly parts/,/^## Where/s/^|[^|]*|//p' CONTRIBUTING.md | grep -oP '\x60\K[a-z0-9-]+(?=\x60)' | sort -u)
    diff <(.ci/run --parts | sort) <(echo "$listed") || return 1
    while read -r project part; do
        [[ $(declare -f "nightly_$part") == *" $project"* ]] || { echo "The nightly part '$part' does not run $project."; return 1; }
    done < <(git grep -oP '\bNightly(\(|Attribute\.(Trait|MarkIf\(.*), )"\K[^"]*' -- '*.cs' ':!tests/Tiers' \
        | sed -E 's#^([^/]*/[^/]*)/.*:#\1 #' | sort -u)
}

# explore NAME SECONDS OPTION...: the table in properties/Scenarios/ScenarioMix.cs divides the time among the scenarios.
explore() { step "explore $1" "${simgraph[@]}" run --time "$2s" --from "$seed" "${@:3}"; }
