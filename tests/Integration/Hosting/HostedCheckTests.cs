using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>The package SimGraph.Checks and histories in hosted runs.</summary>
public sealed class HostedCheckTests(PatchingFixture fixture)
{
    private static readonly string Program = BuiltPrograms.Of("tests/Programs/CheckedPrograms", "SimGraph.CheckedPrograms");

    private readonly List<string> _printed = [];
    private readonly List<string> _history = [];
    private readonly List<TraceRecord> _events = [];

    [Fact]
    public void A_false_invariant_ends_the_run_at_once_and_the_other_checks_are_probes()
    {
        RunResult result = Run(new HostedPlan { Machines = [Machine("good", "once"), Machine("bad", "twice")] });
        Assert.Equal((ViolationClass.Safety, "charged-once"), (result.Violation!.Class, result.Violation.Name));
        Assert.Matches(
            @"^'charged-once' does not hold on bad: order 007 has 2 charges\n   in .*CheckedPrograms/Program.cs:line 10$",
            result.Violation.Message);
        Assert.EndsWith("good | after the check", Assert.Single(_printed), StringComparison.Ordinal);
        Assert.Equal(
            ["charged 1/2", "charged-once 1/1", "not-charged 0/2", "started 2/2", "with-arguments 2/2"],
            result.Probes.Select(static one => $"{one.Key} {one.Value.Hits}/{one.Value.Evaluations}").Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Constant_names_are_required_even_if_no_run_calls_them()
    {
        var plan = new HostedPlan { Machines = [Machine("me", "once")] };
        var scenario = new HostedScenario(plan);
        Assert.Equal(["charged", "not-charged", "refunded", "started"], scenario.RequiredProbes);
        Assert.Equal(CampaignReport.DefaultRunsForProbes, scenario.RunsForProbes);
        Assert.Equal(long.MaxValue, new HostedScenario(plan with { IgnoredChecks = [HostedChecks.MissedProbe] }).RunsForProbes);
    }

    [Fact]
    public void The_standard_output_of_all_machines_is_one_history()
    {
        const string Log = "{'process':'web','type':'info','message':'hello'}";
        const string Write = "{'process':0,'type':'invoke','f':'write','value':'a'}";
        const string Read = "{'process':0,'type':'invoke','f':'read'}";
        RunResult result = Run(new HostedPlan
        {
            HistoryModel = "register",
            Machines =
            [
                Machine("writer", "once", Write, "{'process':0,'type':'ok','f':'write'}", "cut"),
                Machine("reader", "once", Log, "error", Read, "{'process':0,'type':'ok','f':'read'}"),
            ],
        });
        Assert.Equal("history.not-linearizable", result.Violation!.Name);
        Assert.All(
            ["client 0   write \"a\"", "client 1   read: null", "Client 0 is process 0 on writer.", "Client 1 is process 0 on reader."],
            part => Assert.Contains(part, result.Violation.Message, StringComparison.Ordinal));
        Assert.Equal(
            [("writer", false), ("reader", true)],
            result.Violation.Conflict!.Operations.Select(one => (_events[(int)one.EndEvent - 1].Machine, one.IsImpossible)));
        Assert.Equal(4, _history.Count);
        Assert.Matches("""^\{"machine":"reader","boot":1,"seconds":1.[0-9]{4},"process":0,"type":"ok","f":"read"}$""", _history[3]);
        Assert.Equal(3, _printed.Count(static line => line.Contains(" | {\"process\"", StringComparison.Ordinal)));
    }

    private static string Machine(string name, params string[] arguments) =>
        HostedCommandText.Format(new HostedProgram(Program, arguments).ToCommand(name));

    private RunResult Run(HostedPlan plan) => new HostedScenario(plan) { Runtime = fixture.Runtime, Print = _printed.Add }.Run(
        new ScenarioRequest
        {
            Seed = 1, HistoryListener = _history.Add, TraceListener = _events.Add, Abort = TestContext.Current.CancellationToken,
        },
        plan with { RunTimeout = RealTime.NoTimeout }).Result;
}
