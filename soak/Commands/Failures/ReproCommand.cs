using System.CommandLine;
using System.Globalization;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Suites.Driver.Scenarios;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.States;
using SimGraph.Simulation.Suites;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Database;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Nightly.Suites;
using SimGraph.Soak.Scenarios;

namespace SimGraph.Soak.Commands.Failures;

/// <summary><c>simgraph repro</c>: replays one run.</summary>
internal static class ReproCommand
{
    public const string Name = "repro";

    private const string CoyoteTraceEnding = ".trace";

    private const string Description =
        """
        Reproduces one seed, or a recorded run, and prints its events (legend: docs/reference/reports.md) and its report. For tests,
        it prints the events only with --events.
        For a recording of `test` or `host`, it builds the projects, searches again if the code has changed, and ends with "Fixed"
        (exit code 0), "Still fails" (the code of the failure, usually 2) or "Cannot tell" (7).
        """;

    public static Example[] Examples { get; } =
    [
        new("simgraph repro 42 --output 42.log", "all events of seed 42, into a file"),
        new("simgraph repro 42 --picture 42.html", "the run as a picture, and what led to its violation"),
        new("simgraph repro 42 --until 1200", "stop before step 1,200"),
        new("simgraph repro 42 --until 1200 --break --no-events", "break into the debugger there"),
        new("simgraph repro 42 --twice --no-events", "check that it is deterministic"),
        new("simgraph repro 42 --no-events --history 42.txt", "the history of its clients, for `simgraph check`"),
        new("simgraph repro 101 --scenario stops/AuditLog", "repeat stop plans or Coyote schedules that `soak` has explored"),
        new("simgraph repro artifacts/cluster-swarm-42.simgraph", "replay a recording"),
        new("simgraph repro artifacts/post-orders-overlap.simgraph", "after an edit: is this finding fixed?"),
        new("simgraph repro Races.Stop.trace --assembly My.Tests.dll", "replay the schedule of a failed Coyote test"),
    ];

    public static Command Create(IReadOnlyList<IScenario> scenarios, Terminal terminal)
    {
        var target = new Argument<string>("SEED|FILE") { Description = "A seed, a recorded run, or the trace of a Coyote test." };
        var what = new ScenarioArguments(scenarios);
        Option<string> profile = Parsing.ProfileOption();
        var view = new ViewArguments();
        var command = new Command(Name, Description) { target, what.Scenario, what.Assembly, profile };
        view.AddAllTo(command);
        Option<bool> verbose = ReportArguments.VerboseOption();
        command.Options.Add(verbose);
        var noBuild = new Option<bool>("--no-build") { Description = "Run the projects of a recording as they were last built." };
        command.Options.Add(noBuild);
        command.SetAction(async (parsed, _) =>
        {
            ReproOptions options = view.Of(parsed, printsEvents: true) with { IsVerbose = parsed.GetValue(verbose) };
            string wanted = RefuseScript(parsed.GetRequiredValue(target));
            string? assembly = parsed.GetValue(what.Assembly);
            if (ulong.TryParse(wanted, NumberStyles.None, CultureInfo.InvariantCulture, out ulong seed))
            {
                return await RepeatTestAsync(parsed.GetRequiredValue(what.Scenario), assembly, seed, terminal)
                    ?? new Repro(what.Of(parsed).Wanted, options, terminal).OfSeed(seed, parsed.GetRequiredValue(profile));
            }

            if (Array.Exists([options.Output, options.History, options.Picture, options.Trace], path => IsSameFile(path, wanted)))
            {
                throw new UsageException($"{wanted} is the run to replay, and would be overwritten; choose another output file");
            }

            if (wanted.EndsWith(CoyoteTraceEnding, StringComparison.Ordinal))
            {
                return await new CoyoteRepro(terminal).RunAsync(wanted, ReadTrace(wanted), assembly, parsed.GetValue(noBuild));
            }

            ScenarioChoice choice = what.Of(parsed) with { SkipsBuild = parsed.GetValue(noBuild) };
            RunArtifact artifact = HostedScenarios.LoadRecording(wanted, choice, terminal.Interrupted);

            // A part of a test's name selects it too.
            if (choice.Name is { } name && name != artifact.Scenario && ScenarioNames.FindTest(choice.All, name)?.Name != artifact.Scenario)
            {
                Check(parsed, what.Scenario, artifact.Scenario);
            }

            Check(parsed, profile, artifact.Profile);
            bool eventsSuffice = options is { Events: true, StopsEarly: false, Break: false };
            Action<string>? print = eventsSuffice ? null : terminal.WriteProgramOutput;
            IScenario scenario = choice.Of(artifact, print, terminal.Interrupted);
            if (scenario is HostedScenario && options.Stacks)
            {
                throw new UsageException("--stacks does not work with hosted programs");
            }

            options = scenario is TestRunScenario && !options.StopsEarly
                ? options with { Events = options.AreEventsRequested } : options;
            return new Repro(scenario, options, terminal).OfArtifact(artifact, wanted);
        });
        return command;
    }

    /// <summary>Repeats a seed of a test such as <c>stops/AuditLog</c>. Returns the exit code, or null for any other name.</summary>
    /// <remarks>A user's scenario may have the name of a suite.</remarks>
    private static async Task<int?> RepeatTestAsync(string name, string? assembly, ulong seed, Terminal terminal) =>
        SuiteChoice.Parse(name) is { } test && (assembly is null || (test.Suite == TestSuite.Coyote && test.Test is not null))
            ? await SuiteRepro.RunAsync(test, assembly, seed, terminal) : null;

    private static CoyoteTrace ReadTrace(string path)
    {
        try
        {
            return CoyoteTrace.TryParse(Parsing.Read(path), out CoyoteTrace? trace) ? trace : throw new UsageException(
                $"{path} is not the trace of a Coyote test. If an earlier version has written it for a scenario, replay the recording "
                + $"beside it: {Path.ChangeExtension(path, ".simgraph")}");
        }
        catch (FormatException exception)
        {
            throw new UsageException($"{path}: a damaged trace: {exception.Message}");
        }
    }

    private static bool IsSameFile(string? output, string input) =>
        output is not null && File.Exists(input) && Parsing.PathComparer.Equals(Path.GetFullPath(output), Path.GetFullPath(input));

    private static string RefuseScript(string target) => target.EndsWith(StateScript.Extension, StringComparison.Ordinal)
        ? throw new UsageException($"{target} is a script of a protocol; use `simgraph states --assembly FILE.dll --replay FILE`")
        : target;

    private static void Check(ParseResult parsed, Option<string> option, string recorded)
    {
        if (parsed.GetResult(option) is { Implicit: false } && parsed.GetValue(option) != recorded)
        {
            throw new UsageException(
                $"{option.Name}: the recorded run is of '{recorded}', not of '{parsed.GetValue(option)}'; leave the option out");
        }
    }
}
