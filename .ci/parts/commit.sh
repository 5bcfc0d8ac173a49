# The check of a commit. Each function part_NAME can run alone, as `.ci/run NAME`, and is a job of the workflow.
# shellcheck shell=bash
# shellcheck disable=SC2154 # .ci/run and the prelude set root, seed, simgraph, tools_program and work.

# All parts on one machine. A part that leaves a core free runs beside another. The scenarios have a time budget, so they run alone.
# The quick tests build again, which replaces files of the Coyote tests, so nothing that starts those can run beside them.
check_commit() {
    together build_solution part_lint
    together part_quick-tests build_other_projects
    together part_slow-tests beside_slow_tests
    part_scenarios
}

# The integration tests often wait, and each of these parts mostly uses one core. The other slow tests can fill every core, so they come
# last, and the side that is ready first runs them.
beside_slow_tests() {
    part_builds
    part_reports
    part_container
    other_slow_tests
}

part_lint() {
    get_programs
    step "planted defects apply" planted_defects_apply
    step "figures are listed" .ci/measure/figures --list
    step "shell" .ci/lint/shell
    step "python" .ci/lint/python
    step "javascript" .ci/lint/javascript
}

part_quick-tests() {
    prepare
    step "tests" with_test_settings dotnet test -c Release
}

part_slow-tests() {
    prepare
    step "integration tests" with_test_settings SIMGRAPH_TESTS=slow dotnet test -c Release --no-build --project tests/Integration
    other_slow_tests
}

other_slow_tests() {
    step_once "other slow tests" \
        with_test_settings SIMGRAPH_TESTS=slow OmittedTestProject=SimGraph.Integration.Tests dotnet test -c Release --no-build
}

part_container() {
    prepare
    step "default container" with_shared_compiler .ci/platforms/default-container 2
}

part_reports() {
    prepare
    step "action" with_shared_compiler .ci/checks/action
    step "viewer" with_shared_compiler .ci/checks/viewer
}

part_builds() {
    prepare
    step "tutorial" with_shared_compiler .ci/checks/tutorial

    # One defect each for a scenario, Coyote and FsCheck. Most of the time goes to the compiler.
    step "planted defects are found" mutants --only W06,T05,T12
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
    explore_scenarios 1
}

prepare() { together build_solution get_programs; }

build_solution() {
    step_once "restore" .ci/compile restore
    step_once "build" .ci/compile build -c Release --no-restore
}

get_programs() { step_once "programs" install_programs; }

with_shared_compiler() { env CustomAfterMicrosoftCommonProps="$root/.ci/lib/shared-compiler.props" "$@"; }

# The processes that the tests start, and the build tools, end before profiled code would pay. The tests choose their own caches.
with_test_settings() { with_shared_compiler env -u XDG_CACHE_HOME SIMGRAPH_KILLS=40 DOTNET_TieredPGO=0 "$@"; }

mutants() { .ci/compile "$tools_program" mutants --no-build --jobs 1 "$@"; }

planted_defects_apply() {
    local patch
    for patch in properties/planted/{.,edits,undetected,reverted}/*.patch; do
        git apply --check "$patch" || return 1
    done
}

# explore NAME SECONDS OPTION...
explore() { step "explore $1" "${simgraph[@]}" run --time "$2s" --from "$seed" "${@:3}"; }

# The table in properties/Scenarios/ScenarioMix.cs divides the time among the scenarios.
explore_scenarios() {
    local factor=$1
    explore swarm $((15 * factor))
    explore brutal $((4 * factor)) --profile brutal
    step "soak" "${simgraph[@]}" soak --change --time "$((4 * factor))s" --state "$work/soak-$factor.db"
}
