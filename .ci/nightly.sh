# The parts of `.ci/run --long`, which includes this file. Each may take 30 CPU minutes, and installs its Debian packages.
# shellcheck shell=bash

part_exploration() {
    factor=4 explore_scenarios
    explore storage 16 --scenario storage
    step "kills" env SIMGRAPH_KILLS=200 dotnet tests/Integration/bin/Release/net10.0/SimGraph.Integration.Tests.dll -class '*.KillTests'
    step "coverage" $simgraph coverage --known properties/unexercised.txt
}

part_packages() {
    step "packages" .ci/package
    step "benchmarks" dotnet run -c Release --no-build --project tests/Benchmarks/Micro -- --inProcess --job Dry --filter "*"
}

part_advisories() {
    # NuGet keeps its warnings with the restored projects, where they would fail later builds.
    step "advisories" dotnet restore --artifacts-path "$logs/audit" -p:AuditPackages=true -warnaserror
}

part_planted() {
    step "planted defects compile" $mutants --compile-only
}

part_stops() {
    step "broken stops are found" $mutants --only S01,S02
}

part_check-reverted() {
    step "reverted fixes" .ci/check-reverted
}

part_known-bugs() {
    step "build KnownBugs" .ci/compile build -c Release simulation/samples/KnownBugs
    step "known bugs" env SIMGRAPH="$simgraph" .ci/known-bugs
    step "examples repeat" .ci/check-examples 10
}

part_shipped() {
    step "explore shipped" $simgraph host --shipped --seeds 4 --from "$seed"
    step "races of shipped" $simgraph host --shipped --races --seeds 4 --from "$seed"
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
    step "containers" .ci/check-containers
    step "sample Wallet" .ci/check-wallet
    step "Aspire" .ci/check-aspire
}

part_kernel() {
    step "install QEMU" install_packages qemu-system-x86 debian-archive-keyring
    step "Linux 5.10" .ci/check-kernel
}

part_flaky() {
    step "flaky tests" .ci/check-flaky
}

part_runtimes() {
    step ".NET 10" .ci/check-runtime 10.0.12
    step ".NET 11" .ci/check-runtime 11.0.0
}
