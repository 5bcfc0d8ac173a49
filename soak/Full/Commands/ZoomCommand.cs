using System.CommandLine;
using System.Globalization;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Suites.Zoom;
using SimGraph.Soak.Scenarios;

namespace SimGraph.Soak.Commands;

/// <summary><c>simgraph zoom</c>: replays the calls of one component of a simulated run under Coyote.</summary>
internal static class ZoomCommand
{
    public const string Name = "zoom";

    private const int DefaultSchedules = 1_000;

    private const string Description =
        """
        Replays a run, records the calls of one component of one machine, and repeats these calls under Coyote on many schedules,
        to find races between threads (docs/reference/testing.md).
        Needs a checkout. Exit codes: 0 all checks passed, 1 wrong usage, 2 the component breaks a promise, 3 a call never completes.
        """;

    public static Example[] Examples { get; } =
    [
        new("simgraph zoom artifacts/storage-wal-swarm-1.simgraph --machine storage --component wal", "the log of a recorded failure"),
        new(
            "simgraph zoom 42 --machine n1 --component inbox --from 900 --until 1200",
            "the calls of a node's event loop between two steps of seed 42"),
        new("simgraph zoom artifacts/cluster-swarm-42-n1-wal.zoom --schedules 5000", "the calls of an earlier zoom, on more schedules"),
    ];

    public static Command Create(IReadOnlyList<IScenario> scenarios, Terminal terminal)
    {
        string names = string.Join('|', ZoomFile.Components);
        var target = new Argument<string>("SEED|FILE")
        {
            Description = "A seed, a recorded run, or the calls of an earlier zoom (then only --schedules has an effect).",
        };
        Option<string> scenario = Parsing.ScenarioOption();
        Option<string> profile = Parsing.ProfileOption();
        var machine = new Option<string?>("--machine") { Description = "The machine of the component.", HelpName = "NAME" };
        var component = new Option<string?>("--component")
        {
            Description = "Which component: wal (a write-ahead log), inbox (the queue of a node's event loop).",
            HelpName = names,
        };
        Option<long?> from = Step("--from", "The window's first step. Without a window: the last calls of the run.");
        Option<long?> until = Step("--until", "The first step after the window.");
        var schedules = new Option<int>("--schedules")
        {
            Description = "Schedules under Coyote, in total for all instances of the component.",
            HelpName = "N",
            DefaultValueFactory = static _ => DefaultSchedules,
            CustomParser = static result => Parsing.Number(result, "--schedules", 1, 1_000_000),
        };
        var output = new Option<string?>("--output")
        {
            Description =
                "Where the calls are written; a failing schedule goes into the same folder. Default: a generated name in artifacts.",
            HelpName = "FILE",
        };
        var noBuild = new Option<bool>("--no-build") { Description = "Do not build the rewritten test program again." };
        var command = new Command(
            Name, Description) { target, scenario, profile, machine, component, from, until, schedules, output, noBuild };
        command.SetAction(async (parsed, _) =>
        {
            string wanted = parsed.GetRequiredValue(target);
            bool isOfFile = wanted.EndsWith(ZoomFile.Extension, StringComparison.Ordinal);
            var options = new ZoomOptions
            {
                Machine = parsed.GetValue(machine)
                    ?? (isOfFile ? string.Empty : throw new UsageException("say which machine with --machine NAME")),
                Component = parsed.GetValue(component)
                    ?? (isOfFile ? ZoomFile.Components[0] : throw new UsageException($"say which component with --component {names}")),
                From = parsed.GetValue(from),
                Until = parsed.GetValue(until),
                Schedules = parsed.GetValue(schedules),
                Output = parsed.GetValue(output),
                Build = !parsed.GetValue(noBuild),
            };
            options.Validate(ZoomFile.Components);
            if (isOfFile)
            {
                return await ZoomRun.OfFileAsync(wanted, options, terminal);
            }

            var run = new ZoomRun(options, terminal);
            if (ulong.TryParse(wanted, NumberStyles.None, CultureInfo.InvariantCulture, out ulong seed))
            {
                return await run.OfSeedAsync(
                    ScenarioNames.Find(scenarios, parsed.GetRequiredValue(scenario)), seed, parsed.GetRequiredValue(profile));
            }

            RunArtifact artifact = RunArtifact.Load(wanted);
            return await run.OfArtifactAsync(ScenarioNames.Find(scenarios, artifact.Scenario), artifact);
        });
        return command;
    }

    private static Option<long?> Step(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "STEP",
        CustomParser = result => Parsing.Number<long>(result, name, 0, long.MaxValue),
    };
}
