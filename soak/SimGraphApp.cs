// System.CommandLine parses the arguments. Every usage error becomes one line on standard error and exit code 1. An unexpected exception is
// a harness failure, with exit code 7.

using System.CommandLine;
using System.CommandLine.Parsing;
using SimGraph.Properties.Bench;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Commands;
using SimGraph.Soak.Results;

namespace SimGraph.Soak;

/// <summary>The command <c>simgraph</c>.</summary>
internal sealed class SimGraphApp(IReadOnlyList<IScenario> scenarios, IClusterBench? clusterBench, Terminal terminal)
{
    public int Run(string[] args) => Invoke(Build, args, terminal);

    /// <summary>Parses and runs a command line, and turns errors into messages and exit codes.</summary>
    internal static int Invoke(Func<RootCommand> build, string[] args, Terminal terminal)
    {
        try
        {
            RootCommand root = build();
            ParseResult parsed = root.Parse(args);
            if (parsed.Errors.Count > 0)
            {
                var mistake = new UsageException($"{BestOf(parsed.Errors)} (see {PathOf(parsed.CommandResult)} --help)");
                return parsed.CommandResult.Command.Action is ReportingAction action
                    ? action.Refuse(parsed, CommandFailure.Of(mistake, terminal.Interrupted)) : throw mistake;
            }

            return parsed.Invoke(new InvocationConfiguration
            {
                Output = terminal.Unfiltered,
                Error = terminal.Error,
                EnableDefaultExceptionHandler = false,
                ProcessTerminationTimeout = null,
            });
        }
#pragma warning disable CA1031 // Last resort: report a harness failure with its stack trace.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            var failure = CommandFailure.Of(exception, terminal.Interrupted);
            terminal.Error.WriteLine($"simgraph: {failure.Message}");
            return failure.ExitCode;
        }
    }

    internal RootCommand Build()
    {
        var root = new RootCommand
        {
            DemoCommand.Create(terminal),
            TestCommand.Create(terminal),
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
            [DemoCommand.Name] = DemoCommand.Examples,
            [TestCommand.Name] = TestCommand.Examples,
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
        root.Add(WorkerCommand.Create(scenarios, terminal));
        root.SetAction(int (_) => throw new UsageException("a command is required, such as run or host (see simgraph --help)"));
        return root;
    }

    private static string BestOf(IReadOnlyList<ParseError> errors)
    {
        // An unrecognized argument usually causes the other errors.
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
