using System.CommandLine;
using System.Data.Common;
using System.Runtime.Loader;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Nightly;
using SimGraph.Soak.Nightly.Commits;
using SimGraph.Soak.Nightly.Fleet;
using SimGraph.Soak.Nightly.Reports;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands.Sessions;

/// <summary><c>simgraph soak</c>: explores scenarios, night after night.</summary>
internal static class SoakCommand
{
    public const string Name = "soak";

    private const string Description =
        """
        Explores scenarios in turns, or a system of hosted programs, and remembers what it finds: failures are reported as
        new, known or fixed, over all sessions that share the file of --state. The default scenarios and their shares are those of
        `run`. In a checkout of SimGraph it also explores Coyote schedules and stop plans.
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

            // SQLite loads assemblies by name, and must not get those that the user's scenarios bring.
            using IDisposable ownAssemblies = AssemblyLoadContext.EnterContextualReflection(null);
            FleetOptions? fleet = fleetArguments.Of(parsed);
            SoakOptions options = arguments.Of(parsed, await RevisionAsync(terminal.Interrupted), isFleet: fleet is not null);
            if (arguments.HostedOf(parsed) is { } hosted)
            {
                options = options with { Compose = ComposeSystem.Build(hosted, terminal) };
                wanted = [options.Compose.ToScenario(warm: null)];
            }

            var reconnection = new Reconnection(fleet?.Reconnect ?? TimeSpan.Zero, terminal.Error, terminal.Interrupted);
            using SoakDatabase database = fleet is null ? SoakDatabase.OpenFile(parsed.GetRequiredValue(arguments.State))
                : SoakDatabase.OpenServer(fleet.ConnectionString, reconnection);
            try
            {
                foreach (string other in parsed.GetRequiredValue(arguments.Merge))
                {
                    terminal.Out.WriteLine($"{other}: new sessions: {SoakState.Merge(database, other)}");
                }

                SessionPrograms programs = await SessionPrograms.BuildAsync(wanted, options, terminal);
                var run = new SoakRun(programs with { Available = arguments.Available }, database, options, terminal);
                SoakReport report = await (fleet is null ? run.RunAloneAsync() : run.RunInFleetAsync(fleet, reconnection));
                files.Publish(parsed, report, results);
                terminal.Out.Write($"\n{TextReport.Plain(report)}");
                arguments.Baseline!.Update(options.Accepted.FindingsOf(report.Failures), terminal.Out);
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
