using System.Text.RegularExpressions;
using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Shipped;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Network;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Runs the shipped database server, with its production file, socket and web server code, on machines that fail.</summary>
public sealed partial class ShippedServerTests(PatchingFixture fixture)
{
    private const ulong Seed = 4;
    private const int OperationsMin = 100;

    private readonly ShippedCluster _cluster = new(RepositoryFiles.Find(), BuiltPrograms.Configuration);

    [Fact, Nightly("hosting")]
    public void The_cluster_stays_linearizable_and_free_of_races_after_wrong_starts_a_second_start_and_a_storage_outage()
    {
        HostedSystem system = _cluster.Describe(ShippedCluster.NodesMin, IncidentKind.Membership);

        // A removal is refused while a fault of the network silences another voter, so the operator repeats a job that has failed.
        HostedScript jobs = system.Scripts.Single();
        system = system with { Scripts = [jobs with { Steps = [.. jobs.Steps.Select(static step => step with { Repeats = true })] }] };
        HostedScript wrongStarts = _cluster.Describe(ShippedCluster.NodesMin, IncidentKind.WrongStarts).Scripts[0];
        HostedScript[] faults =
        [
            Fault(MachineFaultKind.StorageOutage, 4.5, "n1", "n2", "n3"), Fault(MachineFaultKind.StartTwice, 8.1, "n3"),

            // This must spare the loopback connections of NetMQ, whose poller would end the process.
            Fault(MachineFaultKind.ResetConnections, 3, "replica"),
        ];
        HostedPlan plan = SystemPlan.Of(
            system with { Scripts = [wrongStarts, .. system.Scripts, .. faults], ForbidsRaces = true },
            new HostedPlan { RunTimeout = RealTime.NoTimeout, Network = NetworkFaultOptions.Lite, ChecksLeaks = true });
        var history = new List<string>();
        var request = new ScenarioRequest { Seed = Seed, HistoryListener = history.Add, Abort = TestContext.Current.CancellationToken };
        RunResult result = new HostedScenario(plan) { Runtime = fixture.Runtime }.Run(request, plan).Result;
        Assert.True(result.Violation is null, result.Violation?.Message);
        Assert.Equal(0, result.Counters[WorkloadModels.UndecidedCounter]);
        Assert.InRange(result.Counters["history.operations"], OperationsMin, int.MaxValue);
        Assert.Equal(
            system.Scripts.Single().Steps.Count + wrongStarts.Steps.Count(static step => step is { Action: StepAction.Run, ExitCode: 0 }),
            result.Counters["jobs.succeeded"]);
        Assert.Contains("disk.failed-flush", result.Faults);
        Assert.Contains("start-twice", result.Faults);
        Assert.Contains("system-call.StatError", result.Faults);

        // The checker detects a read of a value that was never written.
        int read = history.FindIndex(static line => AnswerOfRead().IsMatch(line));
        history[read] = AnswerOfRead().Replace(history[read], "987654321");
        JudgedHistory judged = WorkloadModels.Find(system.HistoryModel!).Judge("history", history, new JudgeLimits());
        Assert.Equal(Verdict.NotLinearizable, judged.Verdict.Verdict);

        static HostedScript Fault(MachineFaultKind kind, double seconds, params string[] targets) => new(
            new HostedStep(StepAction.Fault, targets)
            {
                Fault = kind,
                Delay = TimeSpan.FromSeconds(seconds),
                Duration = TimeSpan.FromSeconds(1),
            });
    }

    [Fact]
    public void Seeds_pick_every_incident_with_every_number_of_nodes()
    {
        var scenario = new HostedScenario([.. _cluster.DescribeAll().Select(static system => SystemPlan.Of(system, new HostedPlan()))]);
        IEnumerable<string?> picked = Enumerable.Range(1, 300)
            .Select(seed => ((HostedPlan)scenario.Plan(new ScenarioRequest { Seed = (ulong)seed })).System!.Name);
        Assert.Equal(3 * Enum.GetValues<IncidentKind>().Length, picked.Distinct().Count());
    }

    [Theory]
    [InlineData(IncidentKind.WipedDisk)]
    [InlineData(IncidentKind.StaleFolder)]
    public void The_script_that_replaces_a_voter_has_steps_for_a_cut_log(IncidentKind incident)
    {
        IReadOnlyList<HostedStep> steps = _cluster.Describe(ShippedCluster.NodesMin, incident).Scripts[^1].Steps;
        Assert.True(steps[0].EndsScriptOnSuccess);
        Assert.Contains(steps, static step => step.Program!.Arguments.Contains("graph-accept-cut"));
    }

    [GeneratedRegex("""(?<="type":"ok","f":"read".*"value":)[0-9]+""")]
    private static partial Regex AnswerOfRead();
}
