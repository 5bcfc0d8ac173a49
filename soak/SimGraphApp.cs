// System.CommandLine parses the arguments. Every usage error becomes one line on standard error and exit code 1. An unexpected exception is
// a harness failure, with exit code 7.

using System.CommandLine;
using System.CommandLine.Parsing;
using SimGraph.Properties;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Testing;
using SimGraph.Soak.Commands;
using SimGraph.Soak.Commands.Campaigns;
using SimGraph.Soak.Commands.Coyote;
using SimGraph.Soak.Commands.Failures;
using SimGraph.Soak.Commands.Help;
using SimGraph.Soak.Commands.Histories;
using SimGraph.Soak.Commands.Hosted;
using SimGraph.Soak.Commands.Sessions;
using SimGraph.Soak.Commands.States;
using SimGraph.Soak.Commands.Tests;
using SimGraph.Soak.Results;
using SimGraph.Soak.Scenarios;

namespace SimGraph.Soak;

/// <summary>The command <c>simgraph</c>.</summary>
internal sealed class SimGraphApp(IReadOnlyList<IScenario> scenarios, Terminal terminal)
{
    public int Run(string[] args) => Invoke("simgraph", Build, args, terminal);

    /// <summary>Parses and runs a command line, and turns errors into messages and exit codes.</summary>
    internal static int Invoke(string program, Func<RootCommand> build, string[] args, Terminal terminal)
    {
        using FalseSuccess.Scope running = FalseSuccess.ForbidExit();
        try
        {
            RootCommand root = build();
            ParseResult parsed = root.Parse(args);
            if (parsed.Errors.Count > 0)
            {
                var mistake = new UsageException($"{BestOf(parsed.Errors)} (see {PathOf(parsed.CommandResult, program)} --help)");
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
            terminal.Error.WriteLine($"simgraph: {Launcher.AdaptMessage(failure.Message)}");
            return failure.ExitCode;
        }
    }

    internal RootCommand Build()
    {
        var search = new SearchCommand(scenarios, WeightedScenario.Select(ScenarioMix.Weights, scenarios), terminal);
        List<(Command Command, Example[] Examples)> commands =
        [
            (DemoCommand.Create(terminal), DemoCommand.Examples),
            (TestCommand.Create(terminal), TestCommand.Examples),
            (RunCommand.Create(search), RunCommand.Examples),
            (ExploreCommand.Create(search), ExploreCommand.Examples),
            (ReproCommand.Create(scenarios, terminal), ReproCommand.Examples),
            (HostCommand.Create(terminal), HostCommand.Examples),
            (ShrinkCommand.Create(scenarios, terminal), ShrinkCommand.Examples),
            (CauseCommand.Create(scenarios, terminal), CauseCommand.Examples),
            (ScenariosCommand.Create(scenarios, terminal), []),
            (RepeatRunsCommand.Create(), []),
            (SoakCommand.Create(scenarios, terminal), SoakCommand.Examples),
            (CoyoteCommand.Create(terminal), CoyoteCommand.Examples),
            (CheckCommand.Create(terminal), CheckCommand.Examples),
            (StatesCommand.Create(terminal), StatesCommand.Examples),
            (WorkerCommand.Create(scenarios, terminal), []),
            (CoyoteTestsCommand.Create(), []),
        ];
        var root = new RootCommand();
        commands.ForEach(one => root.Add(one.Command));
        HelpWithExamples.AddTo(root, commands.ToDictionary(static one => one.Command.Name, static one => one.Examples), Overview.Write);
        root.SetAction(int (_) => throw new UsageException("a command is required, such as test or host (see simgraph --help)"));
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

    private static string PathOf(CommandResult command, string program) =>
        command.Parent is CommandResult parent ? $"{PathOf(parent, program)} {command.Command.Name}" : program;
}
