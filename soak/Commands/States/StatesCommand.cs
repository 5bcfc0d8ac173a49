using System.CommandLine;
using SimGraph.Properties.Consensus.Search;
using SimGraph.Properties.Consensus.Search.Closure;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.States;
using SimGraph.Soak.Database;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.Commands.States;

/// <summary><c>simgraph states</c>: model checking of a user's protocol, or of the database's consensus core.</summary>
internal static class StatesCommand
{
    public const string Name = "states";

    private const string Description =
        """
        With --assembly, visits every state of your protocols: messages are lost, duplicated and in any order, timers fire, and nodes
        crash (docs/reference/testing.md). Options replace a protocol's own bounds. A violation is saved as a script for --replay.
        Otherwise it visits every state of a small cluster of the database's consensus cores (docs/database/consensus.md).
        With --changes, it visits every order of whole rounds instead: elections, changes of the membership, and replication.
        With --terms and --entries, it covers any number of losses, copies, timeouts and crashes of three nodes within those bounds.
        Exit codes: 0 all checks passed, 1 wrong usage, 2 one failed, 3 a deadlock, 5 a step is not deterministic or has side effects,
        6 a step threw an exception, 7 inconclusive (such as at a limit, or if nothing is achieved), 130 interrupted.
        """;

    private static readonly TimeSpan TimerMax = TimeSpan.FromMilliseconds(uint.MaxValue - 1);

    public static Example[] Examples { get; } =
    [
        new("simgraph states --assembly My.dll", "all your protocols, within their own bounds"),
        new("simgraph states --assembly My.dll --protocol Paxos --crashes 2", "one of them, with more crashes"),
        new("simgraph states --assembly My.dll --replay artifacts/My.Paxos.states", "replay a violation"),
        new("simgraph states --terms 3 --entries 2", "every execution with three terms and logs of two entries"),
        new("simgraph states --terms 2 --entries 2 --reads 2", "two terms, with reads"),
        new("simgraph states", "one election and one write"),
        new("simgraph states --nodes 2 --timeouts 2 --crashes 1", "two candidates and a crash"),
        new("simgraph states --nodes 4 --changes 2 --writes 0", "two leaders and two changes of the membership"),
    ];

    public static Command Create(Terminal terminal)
    {
        Option<int> nodes = Parsing.Bound("--nodes", "Size of the cluster.", 3, 1, 7);
        Option<int> timeouts = Parsing.Bound("--timeouts", "Timeouts in a schedule; with --changes, further elections.", 1, 0, 20);
        Option<int> writes = Parsing.Bound("--writes", "Writes in a schedule.", 1, 0, 20);
        Option<int> reads = Parsing.Bound("--reads", "Reads in a schedule; with --terms, 1 and 2 both give each leader two.", 0, 0, 20);
        Option<int> crashes = Parsing.Bound("--crashes", "Crashes, each with a restart, in a schedule.", 0, 0, 20);
        Option<int> changes = Parsing.Bound("--changes", "Changes of the membership in a schedule.", 0, 0, 20);
        Option<int> learners = Parsing.Bound("--learners", "With --changes, learners in addition to --nodes.", 0, 0, 3);
        Option<int> limit = Parsing.Bound("--limit", "States at most; with --terms, histories.", 10_000_000, 1, 500_000_000);
        var closure = new ClosureArguments(nodes, reads, [timeouts, writes, crashes, changes, learners]);
        Option<TimeSpan?> time = Parsing.DurationOption("--time", "End as inconclusive after this time. Default: no limit.");
        var protocols = new ProtocolArguments(timeouts, crashes, [limit, time]);
        var command = new Command(Name, Description);
        protocols.AddTo(command);
        Array.ForEach<Option>([timeouts, crashes, limit, time, nodes, writes, reads, changes, learners], command.Add);
        closure.AddTo(command);
        command.Validators.Add(result =>
        {
            bool IsSet(Option<int> option) => result.GetResult(option)?.Tokens.Any(static token => token.Value != "0") ?? false;
            if (IsSet(changes) ? IsSet(reads) : IsSet(learners))
            {
                result.AddError(IsSet(changes) ? "--reads cannot be combined with --changes." : "--learners needs --changes.");
            }
        });
        command.SetAction(parsed =>
        {
            int Of(Option<int> option) => parsed.GetValue(option);
            using var stop = CancellationTokenSource.CreateLinkedTokenSource(terminal.Interrupted);
            stop.CancelAfter(parsed.GetValue(time) is { } given && given < TimerMax ? given : Timeout.InfiniteTimeSpan);
            if (protocols.RunOf(parsed, terminal) is { } run)
            {
                return protocols.ScriptOf(parsed) is { } script ? run.Replay(script) : run.Search(Of(limit), stop.Token);
            }

            if (closure.BoundsOf(parsed) is { } closureBounds)
            {
                return Report(closureBounds, Search(closureBounds, Of(limit), terminal, stop.Token), terminal);
            }

            var bounds = new SearchBounds(Of(nodes), Of(timeouts), Of(writes), Of(reads), Of(crashes))
            {
                Changes = Of(changes),
                Learners = Of(learners),
            };
            return Report(Search(bounds, Of(limit), terminal, stop.Token), terminal);
        });
        return command;
    }

    private static string SizeOf(int states, int depth) => $"{Quantity.Count(states)} states, depth {depth}";

    private static ConsensusResult Search(SearchBounds bounds, int limit, Terminal terminal, CancellationToken stop)
    {
        using var progress = new SearchProgress(terminal);
        var options = new StateSearchOptions { StatesMax = limit, Progress = (states, depth) => progress.Show(SizeOf(states, depth)) };
        return ConsensusSearch.Run(bounds, options, stop);
    }

    private static ClosureResult Search(ClosureBounds bounds, int limit, Terminal terminal, CancellationToken stop)
    {
        // The standard output may be a script, which is saved as it is.
        using var progress = new SearchProgress(terminal) { Output = terminal.Error };
        return new ClosureSearch(bounds, limit).Run(result => progress.Show(ClosureText.SizeOf(result)), stop);
    }

    private static int Report(ClosureBounds bounds, ClosureResult result, Terminal terminal)
    {
        if (result.Script is not null)
        {
            return ReportViolation(ClosureText.SizeOf(result), result.Alarm!, result.Script, terminal);
        }

        terminal.Out.WriteLine(string.Join('\n', ClosureText.Lines(bounds, result)));
        return CommandExit.CodeOf([], !result.IsComplete && terminal.Interrupted.IsCancellationRequested, !result.IsComplete);
    }

    private static int Report(ConsensusResult result, Terminal terminal)
    {
        string size = SizeOf(result.States, result.Depth);
        if (result.Violation is null)
        {
            string? gap = !result.IsComplete ? "but states are left" : !result.HasCommitted ? "but nothing is ever committed" : null;
            terminal.Out.WriteLine($"{size}: no violation, {gap ?? "and no state is left"}");
            return CommandExit.CodeOf([], !result.IsComplete && terminal.Interrupted.IsCancellationRequested, gap is not null);
        }

        return ReportViolation(size, result.Violation, result.Script, terminal);
    }

    private static int ReportViolation(string size, string violation, IReadOnlyList<string> script, Terminal terminal)
    {
        terminal.Out.WriteLine($"# Violation after {size}: {violation.Replace("\n", "\n# ", StringComparison.Ordinal)}");
        terminal.Out.WriteLine("# Save this in tests/Database/Cluster/scenarios. UPDATE_GOLDEN=1 fills in the results.");
        terminal.Out.Write(string.Join('\n', script.Select(static command => $"{command}\n----\nok\n")));
        return CommandExit.CodeOf([ViolationClass.Safety]);
    }
}
