using System.CommandLine;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands.Failures;

/// <summary><c>simgraph shrink</c>: finds the smallest run that fails in the same way.</summary>
internal static class ShrinkCommand
{
    public const string Name = "shrink";

    private const string Description =
        """
        Makes a failed run as small as possible: fewer machines, clients, operations, faults, unusual options and random choices,
        while the same check still fails.
        Writes a recording, which can be shrunk further, and an xunit test. For a finding of `test --faults`, the test is a method
        that you paste into your test class, and that runs without the simulator.
        Exit codes: 0 shrunk, 1 wrong usage, or the run does not fail or can have no test, 130 interrupted.
        """;

    public static Example[] Examples { get; } =
    [
        new("simgraph shrink artifacts/cluster-swarm-42.simgraph --test Bug.cs", "a recorded failure, and a test of it"),
        new("simgraph shrink artifacts/host-swarm-7.simgraph --test Tests/Bug.cs", "the same for hosted programs"),
        new("simgraph shrink artifacts/post-orders-overlap.simgraph --test test.txt", "the regression test of a request"),
        new("simgraph shrink 42 --scenario fanout --profile brutal", "a seed"),
        new("simgraph shrink artifacts/cluster-swarm-42-shrunk.simgraph --time 10m", "continue to shrink an earlier result"),
    ];

    public static Command Create(IReadOnlyList<IScenario> scenarios, Terminal terminal)
    {
        var target = new Argument<string>("SEED|FILE") { Description = "A seed, or a recorded run." };
        var what = new ScenarioArguments(scenarios);
        Option<string> profile = Parsing.ProfileOption();
        Option<TimeSpan> time = Parsing.TimeOption(TimeSpan.FromSeconds(60), "Time limit, such as 30s or 5m.");
        Option<int?> jobs = CampaignArguments.Jobs();
        Option<string> artifacts = CampaignArguments.Artifacts("Folder for the recording of the shrunk run.");
        var test = new Option<string?>("--test") { Description = "Write a test of it to this file.", HelpName = "FILE.cs" };
        Option<string?> summary = ResultArguments.FileOption(RunSummary.Option, "Also write the result to this file, as JSON.");
        Option<bool> verbose = ReportArguments.VerboseOption();
        var command = new Command(
            Name, Description) { target, what.Scenario, what.Assembly, profile, time, jobs, artifacts, test, summary, verbose };
        IEnumerable<ResultFile> FilesOf(ParseResult parsed) => ReportingAction.FileOf(parsed, summary, ShrinkSummary.FileAt);
        command.Action = new ReportingAction(terminal, FilesOf, (parsed, files) =>
        {
            var failing = FailingTarget.Of(
                what.Of(parsed), parsed.GetRequiredValue(target), parsed.GetRequiredValue(profile), terminal.Interrupted);
            using var pool = new WarmPool(terminal.Error.WriteLine);
            (failing.Scenario as HostedScenario)?.Warm = pool;
            var options = new ShrinkOptions { Time = parsed.GetValue(time), Jobs = parsed.GetValue(jobs) ?? Environment.ProcessorCount };
            return new Shrink(failing, options, terminal) { IsVerbose = parsed.GetValue(verbose) }
                .Run(parsed.GetRequiredValue(artifacts), parsed.GetValue(test), files);
        });
        return command;
    }
}
