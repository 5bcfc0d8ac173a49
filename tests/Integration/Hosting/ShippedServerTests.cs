using System.Text.RegularExpressions;
using SimGraph.Hosting.Running;
using SimGraph.Hosting.Services;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Soak.Tools.Shipped;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Runs the shipped database server, with its production file, socket and web server code, on machines that fail.</summary>
public sealed partial class ShippedServerTests(PatchingFixture fixture)
{
    private const ulong Seed = 3;
    private const int OperationsMin = 100;

    [Fact]
    public void The_cluster_stays_linearizable_after_wrong_starts_a_second_start_and_a_storage_outage()
    {
        var cluster = new ShippedCluster(RepositoryFiles.Find(), BuiltPrograms.Configuration);
        var scenario = new ShippedScenario(cluster, RealTime.NoTimeout) { Runtime = fixture.Runtime };
        ServiceFault[] faults =
        [
            new(MachineFaultKind.StartTwice, Service: 2, TimeSpan.FromSeconds(8.1), TimeSpan.FromSeconds(1)),
            new(MachineFaultKind.StorageOutage, Service: 0, TimeSpan.FromSeconds(4.5), TimeSpan.FromSeconds(1)),
        ];
        HostedPlan plan = cluster.Plan(ShippedCluster.NodesMin, IncidentKind.Membership);
        ServicePlan wrongStarts = cluster.Plan(ShippedCluster.NodesMin, IncidentKind.WrongStarts).Services!;
        plan = plan with
        {
            RunTimeout = RealTime.NoTimeout,
            Network = NetworkFaultOptions.Lite,
            Services = plan.Services! with { Setup = wrongStarts.Setup, Faults = faults },
        };
        var history = new List<string>();
        var request = new ScenarioRequest { Seed = Seed, HistoryListener = history.Add, Abort = TestContext.Current.CancellationToken };
        RunResult result = scenario.Run(request, plan).Result;
        Assert.True(result.Violation is null, result.Violation?.Message);
        Assert.Equal(0, result.Counters["history.unknown"]);
        Assert.InRange(result.Counters["history.operations"], OperationsMin, int.MaxValue);
        Assert.Equal(plan.Services.Jobs.Count, result.Counters["jobs.succeeded"]);
        Assert.Contains("disk.failed-flush", result.Faults);
        Assert.Contains("system-call.StatError", result.Faults);

        // The checker detects a read of a value that was never written.
        int read = history.FindIndex(static line => AnswerOfRead().IsMatch(line));
        history[read] = AnswerOfRead().Replace(history[read], "$1 ok 987654321");
        Assert.Contains("987654321", scenario.Judge(result, [.. history]).Violation?.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_unobserved_writes_with_an_unknown_outcome_count_as_failed()
    {
        string[] start = ["0 call set n.k 1", "1 call set n.k 2", "0 unknown", "2 call get n.k", "2 ok 1", "2 call set n.k 3", "2 ok"];
        Assert.Equal([.. start, "1 failed"], UnobservedWrites.MarkAsFailed([.. start, "1 unknown"]));
    }

    [GeneratedRegex("^([0-9]+) ok [0-9]+$")]
    private static partial Regex AnswerOfRead();
}
