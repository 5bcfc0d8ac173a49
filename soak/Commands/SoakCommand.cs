using System.CommandLine;
using System.Data.Common;
using System.Runtime.Loader;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Driver.Suites;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Soak.Nightly;
using SimGraph.Soak.Nightly.Commits;
using SimGraph.Soak.Nightly.ExistingTests;
using SimGraph.Soak.Nightly.Fleet;
using SimGraph.Soak.Nightly.Reports;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;

namespace SimGraph.Soak.Commands;

/// <summary><c>simgraph soak</c>: explores all scenarios, night after night.</summary>
internal static class SoakCommand
{
    public const string Name = "soak";

    private const string Description =
        """
        Explores all scenarios in turns, or a system of hosted programs, and remembers what it finds: failures are reported as
        new, known or fixed, over all sessions that share the file of --state. In a checkout of SimGraph it also explores Coyote
        schedules and stop plans.
        The same command continues a killed session. Exit codes as of `run`; with --change only new failures count.
        """;

    public static Example[] Examples { get; } =
    [
        new("simgraph soak --time 8h --html night.html", "a night"),
        new("simgraph soak --compose compose.yaml --time 8h", "a night for the services of a Compose file"),
        new("simgraph soak --tests Shop.Tests.csproj --time 8h", "a night for existing tests"),
        new("simgraph soak --change --time 5m --markdown summary.md", "a pull request: fails only if a failure is new"),
        new("simgraph soak --scenario coyote --scenario stops", "only new Coyote schedules and FsCheck stop plans"),
        new("simgraph soak --merge other.db --time 1s", "take over what another machine has found"),
        new("simgraph soak --postgres Host=db --campaign 42 --seeds 100000 --time 8h", "on each machine of a fleet"),
    ];

    public static Command Create(IReadOnlyList<IScenario> scenarios, Terminal terminal)
    {
        var arguments = new SoakArguments(terminal.Error, terminal.Interrupted);
        var fleetArguments = new FleetArguments();
        var files = new SoakReportFiles();
        var command = new Command(Name, Description);
        arguments.Options.Concat(fleetArguments.Options).ToList().ForEach(command.Add);
        files.AddTo(command);
        command.Action = ReportingAction.Awaiting(terminal, files.FilesOf, async (parsed, results) =>
        {
            if (arguments.NeedsHosting(parsed))
            {
                terminal.RequireHosting();
            }

            IReadOnlyList<IScenario> wanted = arguments.ScenariosOf(parsed, scenarios);

            // SQLite and Hangfire load assemblies by name, and must not get those that the user's scenarios bring.
            using IDisposable ownAssemblies = AssemblyLoadContext.EnterContextualReflection(null);
            FleetOptions? fleet = fleetArguments.Of(parsed);
            SoakOptions options = arguments.Of(parsed, await RevisionAsync(terminal.Interrupted), isFleet: fleet is not null);
            if (arguments.HostedOf(parsed) is { } hosted)
            {
                options = options with { Compose = ComposeSystem.Build(hosted, terminal) };
                wanted = [options.Compose.ToScenario(warm: null)];
            }

            using SoakDatabase database = fleet is null ? SoakDatabase.OpenFile(parsed.GetRequiredValue(arguments.State))
                : SoakDatabase.OpenServer(fleet.ConnectionString);
            try
            {
                foreach (string other in parsed.GetRequiredValue(arguments.Merge))
                {
                    terminal.Out.WriteLine($"{other}: new sessions: {SoakState.Merge(database, other)}");
                }

                SoakReport report = await RunAsync(wanted, database, options, fleet, terminal);
                SoakReportFiles.Publish(report, results);
                terminal.Out.Write($"\n{TextReport.Plain(report)}");
                return CommandExit.CodeOf(
                    report.Reasons.Select(static failure => failure.Class), terminal.Interrupted.IsCancellationRequested,
                    isInconclusive: report.Shortcoming is not null);
            }
            catch (DbException exception)
            {
                string message = $"the database failed: {exception.Message}; the same command continues the session";
                return results.Fail(new CommandFailure(ExitCodes.Harness, message));
            }
        });
        return command;
    }

    private static async Task<SoakReport> RunAsync(
        IReadOnlyList<IScenario> scenarios, SoakDatabase database, SoakOptions options, FleetOptions? fleet, Terminal terminal)
    {
        SecretValues? secrets = scenarios is [HostedScenario hosted] ? hosted.Secrets.Values : null;
        IEnumerable<string> names = scenarios.Select(static one => one.Name).Concat(options.Suites.Select(static one => $"{one}"));
        IEnumerable<string> hostOptions = options.HostOptions.Select(word => Secrets.Hide(secrets?.Hide(word) ?? word));
        string work = $"{options.Revision} {string.Join(' ', [.. names, .. options.ComposeFiles, .. hostOptions, .. options.Tests])}";
        work += fleet is not null && options.InjectsFaults ? " --faults" : string.Empty;
        SoakState state = fleet is null ? SoakState.BeginOrResume(database, options.Revision, $"{work} {options.FirstSeed} {options.Time}")
            : new SoakState(database, FleetSchedule.IdOf(fleet, work));
        if (options.IsChange)
        {
            state.MarkAsChange();
        }

        await using var session = new SoakSession(scenarios, state, options, terminal);
        bool isComplete = true;
        var tests = new SuiteReport([], [], TimeSpan.Zero);
        try
        {
            state.History.Ancestry = await Ancestry.LoadAsync([options.Revision, .. state.History.Revisions()], terminal.Interrupted);
            if (fleet is not null)
            {
                string id = FleetSchedule.IdOf(fleet, work);
                (ulong, long)[] seeds = [.. FleetSchedule.RangesOf(id, fleet.Seeds)];
                IFleetWork blocks = options.Tests is [] ? new ScenarioBlocks(session, seeds)
                    : new TestBlocks(new(session, state, options, terminal), options.InjectsFaults, seeds);
                using var worker = new FleetSchedule(id, session, state, fleet, blocks);
                isComplete = await worker.RunAsync(database, options, terminal.Interrupted);
                tests = (blocks as TestBlocks)?.Swept ?? tests;
            }
            else if (options.Tests is not [])
            {
                tests = await new TestAssemblySchedule(session, state, options, terminal).RunAsync();
            }
            else
            {
                await LocalSchedule.RunAsync(session, state, options, terminal);
            }
        }
        catch (OperationCanceledException) when (terminal.Interrupted.IsCancellationRequested)
        {
            isComplete = false;
        }

        return new SoakReport(state.History, scenarios, options, isComplete)
        {
            Routes = tests.Search?.Coverage ?? [],
            TestFindings = TestOutcome.FindingsOf(tests),
            Exercised =
            [
                .. tests.HasOnlyTrials ? [] : ExerciseText.Sentences(state.Counters),
                .. GapText.Lines(state.Counters),
                .. SessionWarnings.Sentences(state.Counters),
                .. tests.BaselineNotes,
                .. RouteText.Lines(tests).Append(RouteText.Incomplete(tests)).OfType<string>(),
            ],
        };
    }

    private static async Task<string> RevisionAsync(CancellationToken cancellation)
    {
        try
        {
            return (await ScratchClone.GitAsync(["rev-parse", "--short=12", "HEAD"], cancellation))[0];
        }
        catch (UsageException)
        {
            // There is no git, or no repository.
            return "unknown";
        }
    }
}
