# The nightly job. Each function nightly_NAME runs as `.ci/run --long NAME`, may take 30 CPU minutes, and installs its Debian packages.
# shellcheck shell=bash
# shellcheck disable=SC2154 # .ci/run and the prelude set built, seed, simgraph, tools_program and work.

nightly_exploration() {
    prepare
    explore swarm 135
    explore brutal 36 --profile brutal
    step "soak" "${simgraph[@]}" soak --change --time 36s --state "$work/soak.db"
    step "kills" env SIMGRAPH_KILLS=200 dotnet "tests/Integration/$built/SimGraph.Integration.Tests.dll" -class '*.KillTests'
    step "coverage" dotnet "$tools_program" coverage --known properties/unexercised.txt
}

# The seed of the FsCheck properties is the date. SIMGRAPH_TEST_SEED repeats an earlier night.
with_new_seed() { with_test_settings SIMGRAPH_TEST_SEED="${SIMGRAPH_TEST_SEED:-$(date -u +%Y%m%d)}" "$@"; }

nightly_seeds() {
    local project
    get_programs
    for project in tests/SimGraph.Tests tests/Database tests/Rules; do
        step "new seeds in $project" with_new_seed dotnet test -c Release --project "$project"
    done
    integration_properties
}

integration_properties() {
    step "new seeds in tests/Integration" with_new_seed dotnet test -c Release --project tests/Integration --filter-class '*Properties'
}

nightly_properties() {
    # These fail if their cases miss a listed state. Some states occur in 2 of 100 stops, so an arbitrary seed needs more cases.
    step "new seeds in properties/Stops" \
        with_new_seed SIMGRAPH_STOPS_FACTOR=4 SIMGRAPH_PLANS_FACTOR=2 dotnet test -c Release --project properties/Stops
}

# marked_tests PART PROJECT: runs the tests that are marked [Nightly("PART")].
marked_tests() {
    prepare
    step "$1 in $2" with_cpu_times "$1" dotnet test -c Release --no-build --project "$2" --filter-trait "nightly=$1"
}

nightly_suites() { marked_tests suites tests/Integration; }

nightly_hosting() { marked_tests hosting tests/Integration; }

nightly_commands() { marked_tests commands tests/Integration; }

nightly_regression() { marked_tests regression tests/Regression; }

nightly_interception() {
    marked_tests interception tests/Interception
    step "new sequences of calls" with_new_seed SIMGRAPH_SEQUENCES=1000 \
        dotnet test -c Release --no-build --project tests/Interception --filter-class '*SequenceTests'
    step "50 seeds of each package" \
        with_cpu_times packages SIMGRAPH_PACKAGE_SEEDS=50 dotnet test -c Release --no-build --project tests/Packages
}

nightly_guides() {
    prepare
    step "tutorials" with_shared_compiler .ci/checks/tutorial docs/guide/tutorial.md docs/guide/library.md
    step "action" with_shared_compiler .ci/checks/action
    step "report in the viewer" with_shared_compiler .ci/checks/viewer report
}

nightly_container() {
    prepare
    step "default container" with_shared_compiler .ci/platforms/default-container
}

nightly_newcomer() {
    step "install libseccomp" install_packages libseccomp2
    step "the README for a new user" .ci/platforms/newcomer
}

nightly_debug() {
    step "tests in Debug" env -u CI -u XDG_CACHE_HOME dotnet test
}

nightly_packages() {
    prepare
    step "packages" .ci/checks/packages "$work/feed"
    step "regression tests of the samples" .ci/checks/regression "$work/feed" tickets bakery strict
    step "regression tests on .NET 8" .ci/checks/regression "$work/feed" net8
    step "benchmarks" dotnet run -c Release --no-build --project tests/Benchmarks/Micro -- --inProcess --job Dry --filter "*"
}

nightly_advisories() {
    # NuGet keeps its warnings with the restored projects, where they would fail later builds.
    step "advisories" dotnet restore --artifacts-path "$work/audit" -p:AuditPackages=true -warnaserror
}

nightly_workflows() {
    step "install ShellCheck" install_packages shellcheck
    step "workflows" .ci/lint/workflows
}

nightly_planted() {
    prepare
    step "planted defects compile" mutants --compile-only
    step "Coyote and FsCheck find planted defects" mutants --only T05,T12
}

nightly_states() {
    prepare
    step "three entries" "${simgraph[@]}" states --terms 3 --entries 3 --single-inputs
    step "reads with snapshots" "${simgraph[@]}" states --terms 2 --entries 2 --reads 2 --snapshots --single-inputs
    step "three terms with snapshots" "${simgraph[@]}" states --terms 3 --entries 2 --snapshots --single-inputs
    # This first searches the unchanged core with the bounds of each defect: three terms, and two terms with reads or snapshots.
    step "the search finds planted defects" mutants --states
}

nightly_stops() {
    prepare
    step "broken stops are found" mutants --only S01,S02
}

nightly_check-reverted() {
    prepare
    step "reverted fixes" .ci/checks/reverted
}

nightly_known-bugs() {
    prepare
    step "build KnownBugs" .ci/compile build -c Release simulation/samples/KnownBugs
    step "known bugs" .ci/checks/known-bugs
    step "examples repeat" .ci/checks/examples 10
}

nightly_shipped() {
    prepare
    step "explore shipped" "${simgraph[@]}" host --shipped --seeds 4 --from "$seed"
    step "races of shipped" "${simgraph[@]}" host --shipped --races --seeds 4 --from "$seed"
}

nightly_locks() {
    prepare
    step "locks" .ci/checks/locks
}

nightly_databases() {
    prepare
    step "databases" .ci/checks/databases --from "$seed"
    marked_tests databases tests/Servers
}

nightly_servers() {
    prepare
    step "install servers" install_packages mariadb-server nginx-light etcd-server zookeeper rabbitmq-server
    command -v mongod || step "install MongoDB" install_from_conda "$work/conda" mongodb=8.3.7
    step "servers" env PATH="$PATH:$work/conda/bin" .ci/checks/databases mariadb mongodb nginx etcd zookeeper rabbitmq kafka-client
    step "MongoDB, MySQL and job schedulers" env PATH="$PATH:$work/conda/bin" .ci/checks/applications servers
}

nightly_conda() {
    local -x SIMGRAPH_IMAGES=$PWD/obj/images
    prepare
    mkdir -p "$SIMGRAPH_IMAGES"
    step "install image tools" install_packages mmdebstrap umoci skopeo debian-archive-keyring
    step "build MySQL and MinIO" as_root env PATH="$PATH" .ci/images/build "$SIMGRAPH_IMAGES" mysql minio
    step "servers of conda-forge" .ci/checks/applications conda
}

nightly_images() {
    local -x SIMGRAPH_IMAGES=$PWD/obj/images
    prepare
    mkdir -p "$SIMGRAPH_IMAGES"
    step "install image tools" install_packages mmdebstrap umoci skopeo debian-archive-keyring
    step "build images" as_root env PATH="$PATH" .ci/images/build "$SIMGRAPH_IMAGES"
    step "samples and brokers" .ci/checks/applications images
}

nightly_applications() {
    prepare
    step "applications" .ci/checks/applications applications
}

nightly_shortcuts() {
    prepare
    step "reused results and shortcuts" .ci/checks/applications shortcuts
}

nightly_kernel() {
    prepare
    step "install QEMU" install_packages qemu-system-x86 debian-archive-keyring
    step "Linux 5.10" .ci/platforms/kernel
}

nightly_flaky() {
    prepare
    step "flaky tests" .ci/checks/flaky
}

nightly_libraries() {
    prepare
    step "hooks of old and new libraries" .ci/checks/libraries members
    step "old and new test frameworks" .ci/checks/libraries frameworks
    step "old and new applications" .ci/checks/libraries applications
}

nightly_runtimes() {
    prepare
    step ".NET 11.0.1" .ci/platforms/runtime 11.0.1
    step "runtime-async" .ci/checks/runtime-async
}

# Runs a command as this user, with only a loopback network. Its processes end with it.
offline() {
    as_root unshare --net --pid --mount-proc --kill-child bash -ec 'ip link set lo up; "$@"; exit' bash \
        setpriv --reuid "$(id -u)" --regid "$(id -g)" --clear-groups \
        env -u TEST_REQUIRE_PROGRAMS PATH="$PATH" HOME="$HOME" CI=true SIMGRAPH_PULL=never \
        DOTNET_EnableWriteXorExecute=0 DOTNET_TieredPGO=0 "$@" < /dev/null
}

nightly_wine() {
    prepare
    step "install tools for Wine" install_packages debian-archive-keyring iproute2 libunwind8 curl
    step "install Wine" .ci/platforms/wine/install "$work/wine"
    step "commands under Wine" offline nice .ci/platforms/wine/check "$work/wine" commands server
    step "tests under Wine" offline nice .ci/platforms/wine/check "$work/wine" tests
    step "built programs under Wine" offline nice .ci/platforms/wine/check "$work/wine" programs
    step "regression tests under Wine" offline nice .ci/platforms/wine/check "$work/wine" regression
}

nightly_arm64() {
    prepare
    step "install tools for arm64" install_packages debian-archive-keyring iproute2 gcc-aarch64-linux-gnu libc6-dev-arm64-cross
    step "install .NET for arm64" .ci/platforms/arm64/install "$work/arm64"
    step "build FlakyTests" .ci/compile build -c Release tests/Programs/FlakyTests
    step "emulated arm64" offline nice .ci/platforms/arm64/check "$work/arm64"
}
