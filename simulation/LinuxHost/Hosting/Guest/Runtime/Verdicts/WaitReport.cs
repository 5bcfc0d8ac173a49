using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Rules.Hooks;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>Describes what a process waits for at the end of a run: its awaits and threads, with the program's own frames.</summary>
internal sealed class WaitReport(HostedProcess process, ThreadControl threads, FaultLog faults)
{
    private const int ChainsMax = 8;
    private const int FramesMax = 12;

    public IReadOnlyList<string> Waits()
    {
        if (process.Races.Deadlocked is [_, ..] cycle)
        {
            return [.. cycle.Select(thread => string.Join('\n', LinesOf(thread)))];
        }

        using var source = new AwaitLines(process.Command.Program);
        var groups = AwaitChains.Of(process.Activity).Select(chain => Describe(chain, source)).OfType<Wait>()
            .OrderBy(static wait => wait.Rank).ThenBy(static wait => wait.Since)
            .GroupBy(static wait => (wait.Subject, wait.Operation, wait.Frames)).ToList();
        return
        [
            .. groups.Take(ChainsMax).Select(group => string.Join('\n', LinesOf(group.First(), group.Count()))),
            .. groups.Count > ChainsMax ? [$"{groups.Count - ChainsMax} more tasks wait."] : Array.Empty<string>(),
            .. process.Waiting.Select(thread => string.Join('\n', LinesOf(thread))).Where(static wait => wait.Length > 0),
            .. process.Pool.DescribeShortage(),
        ];
    }

    private Wait? Describe(AwaitChain chain, AwaitLines source)
    {
        AsyncFrame[] own = [.. chain.Methods.Where(method => process.OwnCode.Contains(method.Type)).Reverse()];
        object? connection = chain.Find("ProcessRequests")?.Variable(WebHooks.Connection.Type);
        (int rank, string? subject) =
            own.Length > 0 && own[^1].Name.EndsWith(".Main", StringComparison.Ordinal) ? (0, "Main")
            : Members.Read(connection, "RawTarget") is string target
                ? (1, $"the request {$"{Members.Read(connection, "Method")}".ToUpperInvariant()} {target}")
            : chain.BlocksThread && chain.Find(HostHooks.WaitForShutdown.Name) is null ? (2, "a task that blocks a thread")
            : own.Length == 0 ? (0, null)
            : (3, chain.Find("TryExecuteBackgroundServiceAsync") is null ? "a task" : "a background service");
        if (subject is null)
        {
            return null;
        }

        string frames = string.Join('\n', own.Take(FramesMax).Select(method => $"   at {method.Name}{source.Of(method)}"));
        bool isInOwnCode = process.OwnCode.Contains(chain.Methods[^1].Type);
        return new Wait(rank, subject, AwaitedOperation.Of(chain, process, isInOwnCode), frames, chain.Since);
    }

    private IEnumerable<string> LinesOf(Wait wait, int count)
    {
        string others = count > 1 ? $", and so do {count - 1} more" : string.Empty;
        string since = FaultLog.Seconds(wait.Since);
        yield return $"{wait.Subject} waits for {wait.Operation.Text} since {since}{others}";
        if (wait.Frames.Length > 0)
        {
            yield return wait.Frames;
        }

        // A network fault is attributed to the sender, which can be either end.
        if (wait.Operation.Peer is { } peer)
        {
            foreach (Machine machine in new[] { peer, process.Machine }.Distinct())
            {
                if (faults.Describe(machine, wait.Since) is { } text)
                {
                    yield return $"   {text}";
                }
            }
        }
    }

    // Omits the threads of the framework, and the main thread while it only waits for an async Main.
    private IEnumerable<string> LinesOf(HostedThread thread)
    {
        string stack = threads.Describe(thread).Split(Environment.NewLine, 2)[1];
        string[] frames = StackText.OwnFrames(stack);
        string what = StackText.IsTaskWait(stack) ? "a task" : thread.WaitsFor + threads.HolderFor(thread);
        return frames.Where(StackText.IsOwnFrame).All(static frame => frame.Contains(".<Main>(", StringComparison.Ordinal)) ? []
            : [$"{thread.Name} waits for {what} since {FaultLog.Seconds(thread.WaitingSince)}", .. frames];
    }

    private sealed record Wait(int Rank, string Subject, AwaitedOperation Operation, string Frames, TimeSpan Since);
}
