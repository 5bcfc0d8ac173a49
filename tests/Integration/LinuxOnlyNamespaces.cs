using SimGraph.Tests;

[assembly: LinuxOnly("hosting is built on its runtime, paths and programs", "SimGraph.Tests.Hosting", "SimGraph.Tests.Stops")]
[assembly: LinuxOnly(
    "the test controls or inspects processes with sh, signals or /proc", "SimGraph.Tests.RealCluster", "SimGraph.Tests.Running",
    "SimGraph.Tests.Server", "SimGraph.Tests.Soak.Nightly", "SimGraph.Tests.Storage.Kill")]
