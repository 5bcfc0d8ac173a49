# The parts of `.ci/run --long`, which includes this file. Each may take 30 CPU minutes, and installs its Debian packages.
# shellcheck shell=bash
# shellcheck disable=SC2154 # .ci/run sets logs, mutants, seed and simgraph.

part_exploration() {
    factor=4 explore_scenarios
    explore storage 16 --scenario storage
    step "kills" env SIMGRAPH_KILLS=200 dotnet tests/Integration/bin/Release/net10.0/SimGraph.Integration.Tests.dll -class '*.KillTests'
    step "coverage" "${simgraph[@]}" coverage --known properties/unexercised.txt
}

part_packages() {
    step "packages" .ci/package
    step "benchmarks" dotnet run -c Release --no-build --project tests/Benchmarks/Micro -- --inProcess --job Dry --filter "*"
}

part_advisories() {
    # NuGet keeps its warnings with the restored projects, where they would fail later builds.
    step "advisories" dotnet restore --artifacts-path "$logs/audit" -p:AuditPackages=true -warnaserror
}

part_workflows() {
    step "workflows" .ci/check-workflows
}

part_planted() {
    step "planted defects compile" "${mutants[@]}" --compile-only
}

part_states() {
    step "three entries" "${simgraph[@]}" states --terms 3 --entries 3 --single-inputs
    step "reads with snapshots" "${simgraph[@]}" states --terms 2 --entries 2 --reads 2 --snapshots --single-inputs
    step "three terms with snapshots" "${simgraph[@]}" states --terms 3 --entries 2 --snapshots --single-inputs
    # This first searches the unchanged core with the bounds of each defect: three terms, and two terms with reads or snapshots.
    step "the search finds planted defects" "${mutants[@]}" --states
}

part_stops() {
    step "broken stops are found" "${mutants[@]}" --only S01,S02
}

part_check-reverted() {
    step "reverted fixes" .ci/check-reverted
}

part_known-bugs() {
    step "build KnownBugs" .ci/compile build -c Release simulation/samples/KnownBugs
    step "known bugs" env SIMGRAPH="${simgraph[*]}" .ci/known-bugs
    step "examples repeat" .ci/check-examples 10
}

part_shipped() {
    step "explore shipped" "${simgraph[@]}" host --shipped --seeds 4 --from "$seed"
    step "races of shipped" "${simgraph[@]}" host --shipped --races --seeds 4 --from "$seed"
}

part_locks() {
    step "locks" .ci/check-locks
}

part_databases() {
    step "databases" .ci/check-databases --from "$seed"
}

part_servers() {
    step "install servers" install_packages mariadb-server nginx-light etcd-server zookeeper rabbitmq-server
    command -v mongod || step "install MongoDB" micromamba create -qy -p "$logs/conda" --override-channels -c conda-forge mongodb=8.3.7
    step "servers" env PATH="$PATH:$logs/conda/bin" .ci/check-databases mariadb mongodb nginx etcd zookeeper rabbitmq kafka-client
    step "documents under faults" env PATH="$PATH:$logs/conda/bin" .ci/check-nosql mongo
    step "job schedulers, a log sink and MySQL under faults" .ci/check-jobs
}

part_conda() {
    local -x SIMGRAPH_IMAGES=$PWD/obj/images
    mkdir -p "$SIMGRAPH_IMAGES"
    step "install image tools" install_packages mmdebstrap umoci skopeo debian-archive-keyring
    step "build MySQL and MinIO" as_root env PATH="$PATH" .ci/build-images "$SIMGRAPH_IMAGES" mysql minio
    step "servers of conda-forge" .ci/check-conda
}

part_images() {
    local -x SIMGRAPH_IMAGES=$PWD/obj/images
    mkdir -p "$SIMGRAPH_IMAGES"
    step "install image tools" install_packages mmdebstrap umoci skopeo debian-archive-keyring
    step "build images" as_root env PATH="$PATH" .ci/build-images "$SIMGRAPH_IMAGES"
    step "samples with servers" .ci/check-samples
    step "brokers under faults" .ci/check-broker-faults
}

part_applications() {
    step "tests under faults" .ci/check-faults
    step "keys under faults" .ci/check-nosql redis
    step "sample Wallet" .ci/check-wallet
    step "Aspire" .ci/check-aspire
}

part_shortcuts() {
    step "reused results" .ci/check-reuse
    step "shortcuts" .ci/check-shortcuts --jobs 1
}

part_kernel() {
    step "install QEMU" install_packages qemu-system-x86 debian-archive-keyring
    step "Linux 5.10" .ci/check-kernel
}

part_flaky() {
    step "flaky tests" .ci/check-flaky
}

part_libraries() {
    step "hooks of old and new libraries" .ci/check-libraries members
    step "old and new test frameworks" .ci/check-libraries frameworks
    step "old and new applications" .ci/check-libraries applications
}

part_runtimes() {
    step ".NET 10" .ci/check-runtime 10.0.12
    step ".NET 11" .ci/check-runtime 11.0.0
}

# Runs a command as this user, with only a loopback network. Its processes end with it.
offline() {
    as_root unshare --net --pid --mount-proc --kill-child bash -ec 'ip link set lo up; "$@"; exit' bash \
        setpriv --reuid "$(id -u)" --regid "$(id -g)" --clear-groups \
        env PATH="$PATH" HOME="$HOME" CI=true SIMGRAPH_PULL=never DOTNET_EnableWriteXorExecute=0 DOTNET_TieredPGO=0 "$@" < /dev/null
}

part_wine() {
    step "install tools for Wine" install_packages debian-archive-keyring iproute2 libunwind8 curl
    step "install Wine" .ci/install-wine "$logs/wine"
    step "commands under Wine" offline nice .ci/check-wine "$logs/wine" commands server
    step "tests under Wine" offline nice .ci/check-wine "$logs/wine" tests
}

part_arm64() {
    step "install tools for arm64" install_packages debian-archive-keyring iproute2 gcc-aarch64-linux-gnu libc6-dev-arm64-cross
    step "install .NET for arm64" .ci/install-arm64 "$logs/arm64"
    step "build FlakyTests" .ci/compile build -c Release tests/Programs/FlakyTests
    step "emulated arm64" offline nice .ci/check-arm64 "$logs/arm64"
}

# Distributions ship the SDKs 10.0.1xx, whose compiler and analyzers differ from later ones. A copy keeps the two builds apart.
part_oldest-sdk() {
    local root=$logs/sdk/lib/dotnet
    local sdk=(env -C "$logs/source" DOTNET_ROOT="$root" PATH="$root:$PATH" .ci/compile)
    step "install tools for the SDK" install_packages iproute2
    step "install SDK 10.0.100" micromamba create -qy -p "$logs/sdk" --override-channels -c conda-forge \
        dotnet-sdk=10.0.100 dotnet-aspnetcore=10.0.0
    mkdir -p "$logs/source"
    git ls-files -z | xargs -0 cp --parents -t "$logs/source"
    step "restore with SDK 10.0.100" "${sdk[@]}" restore --disable-build-servers
    step "build with SDK 10.0.100" offline "${sdk[@]}" build -c Release --no-restore
}
