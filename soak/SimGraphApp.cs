// The command line: what a person or a CI job meets first. Parsing is System.CommandLine's; errors of use are one line on standard error
// and exit code 1, whatever they come from, and an exception that nobody expects is a failure of the harness, exit code 7.

using System.CommandLine;
using System.CommandLine.Parsing;
using SimGraph.Properties.Bench;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Commands;
using SimGraph.Soak.Nightly.Workers;

namespace SimGraph.Soak;

/// <summary>The command <c>simgraph</c>.</summary>
internal sealed class SimGraphApp(IReadOnlyList<IScenario> scenarios, IClusterBench? clusterBench, Terminal terminal)
{
    private const string Description =
        """
        Tests a cluster of the graph database, or your own programs, in simulated runs: in one process, in virtual time, with faults.
        The same seed and build repeat a run step by step, also in a debugger.

        Exit codes: 0 all checks passed, 1 wrong usage, 2 safety violated, 3 liveness violated, 4 something outlived a stop,
        5 nondeterminism, 6 unhandled exception in the system, 7 the simulator failed, 130 interrupted.
        """;

    private static readonly Example[] Examples =
    [
        new("simgraph run", "explore for 30 seconds on all cores"),
        new("simgraph run --time 10m --keep-going", "count violations instead of ending at the first"),
        new("simgraph run --seeds 1000 --from 5000", "a fixed range of seeds: the same result on every machine"),
        new("simgraph soak --time 8h", "all scenarios for a night, with what earlier nights found"),
        new("simgraph repro 42", "replay seed 42 and print its events"),
        new("simgraph repro 42 --twice --no-events", "check that seed 42 is deterministic"),
        new("simgraph repro FILE.simgraph", "replay a recorded run"),
        new("simgraph shrink FILE.simgraph --test Bug.cs", "make a failed run as small as possible, and write it as an xunit test"),
        new("simgraph cause FILE.simgraph", "show which faults and which random choice a failure needs"),
        new("simgraph zoom FILE.simgraph --machine NAME --component wal", "repeat the calls of one component under Coyote"),
        new("simgraph check --model register FILE", "check whether a recorded history is linearizable"),
        new("simgraph host --machine \"shop=Shop.dll\" --machine \"me=Client.dll shop\"", "test .NET programs as they were built"),
        new("simgraph mutants", "plant known defects one by one, and report whether they are found"),
    ];

    public int Run(string[] args) => Invoke(Build, args, terminal);

    /// <summary>Parses and runs a command line, and turns what goes wrong into messages and exit codes.</summary>
    internal static int Invoke(Func<RootCommand> build, string[] args, Terminal terminal)
    {
        try
        {
            RootCommand root = build();
            ParseResult parsed = root.Parse(args);
            if (parsed.Errors.Count > 0)
            {
                throw new UsageException($"{BestOf(parsed.Errors)} (see {PathOf(parsed.CommandResult)} --help)");
            }

            return parsed.Invoke(new InvocationConfiguration
            {
                Output = terminal.Out,
                Error = terminal.Error,
                EnableDefaultExceptionHandler = false,
                ProcessTerminationTimeout = null,
            });
        }
        catch (Exception exception) when (exception is UsageException or ArtifactException)
        {
            terminal.Error.WriteLine($"simgraph: {exception.Message.ReplaceLineEndings(" ")}");
            return ExitCodes.Usage;
        }
        catch (OperationCanceledException) when (terminal.Interrupted.IsCancellationRequested)
        {
            terminal.Error.WriteLine("simgraph: interrupted");
            return ExitCodes.Interrupted;
        }
#pragma warning disable CA1031 // The last line: the exit code says that the harness failed, and the trace says where.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            terminal.Error.WriteLine($"simgraph: the simulator failed: {exception}");
            return ExitCodes.Harness;
        }
    }

    internal RootCommand Build()
    {
        var root = new RootCommand(Description)
        {
            RunCommand.Create(scenarios, terminal),
            SoakCommand.Create(scenarios, terminal),
            ExploreCommand.Create(scenarios, terminal),
            GuideCommand.Create(scenarios, terminal),
            CoyoteCommand.Create(scenarios, terminal),
            ReproCommand.Create(scenarios, terminal),
            HostCommand.Create(terminal),
            ShrinkCommand.Create(scenarios, terminal),
            CauseCommand.Create(scenarios, terminal),
            ZoomCommand.Create(scenarios, terminal),
            ScenariosCommand.Create(scenarios, terminal),
            CheckCommand.Create(terminal),
            BenchCommand.Create(clusterBench, terminal),
            MutantsCommand.Create(scenarios, terminal),
            CoverageCommand.Create(terminal),
            StatesCommand.Create(terminal),
        };
        HelpWithExamples.AddTo(root, new Dictionary<string, Example[]>
        {
            [root.Name] = Examples,
            [RunCommand.Name] = RunCommand.Examples,
            [SoakCommand.Name] = SoakCommand.Examples,
            [ExploreCommand.Name] = ExploreCommand.Examples,
            [GuideCommand.Name] = GuideCommand.Examples,
            [CoyoteCommand.Name] = CoyoteCommand.Examples,
            [ReproCommand.Name] = ReproCommand.Examples,
            [HostCommand.Name] = HostCommand.Examples,
            [ShrinkCommand.Name] = ShrinkCommand.Examples,
            [CauseCommand.Name] = CauseCommand.Examples,
            [ZoomCommand.Name] = ZoomCommand.Examples,
            [CheckCommand.Name] = CheckCommand.Examples,
            [MutantsCommand.Name] = MutantsCommand.Examples,
            [CoverageCommand.Name] = CoverageCommand.Examples,
            [StatesCommand.Name] = StatesCommand.Examples,
        });
        string commands = string.Join(", ", root.Subcommands.Select(static command => command.Name));
        root.Add(WorkerCommand.Create(scenarios, terminal));
        root.SetAction(int (_) => throw new UsageException($"say what to do: {commands} (see simgraph --help)"));
        return root;
    }

    private static string BestOf(IReadOnlyList<ParseError> errors)
    {
        // A word that nobody knows explains the errors that follow from it.
        ParseError best = errors.FirstOrDefault(error => error.Message.StartsWith("Unrecognized", StringComparison.Ordinal)) ?? errors[0];
        string message = best.Message.TrimEnd('.');
        return message.Length > 1 && char.IsUpper(message[0]) && char.IsLower(message[1])
            ? char.ToLowerInvariant(message[0]) + message[1..] : message;
    }

    private static string PathOf(CommandResult command)
    {
        string name = command.Command is RootCommand ? "simgraph" : command.Command.Name;
        return command.Parent is CommandResult parent ? $"{PathOf(parent)} {name}" : name;
    }
}
