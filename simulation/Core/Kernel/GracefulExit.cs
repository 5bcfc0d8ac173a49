using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Kernel;

/// <summary>Applies the <see cref="StopRule"/> when the program of a process has returned.</summary>
internal static class GracefulExit
{
    private const string Outlived = "leak.outlived-stop";
    private const int ListedMax = 10;

    private static readonly TimeSpan PauseInterval = TimeSpan.FromMilliseconds(10);

    /// <summary>Fails the run if the process has lost an exception, or leaves anything alive.</summary>
    /// <param name="process">The process.</param>
    /// <param name="exit">Ends the process: at once, or when its cancelled work has had its last steps.</param>
    public static void Check(Incarnation process, Action exit)
    {
        if (process.Machine.IsStrict || (process.QueuedWork == 0 && !HasLeftovers(process)))
        {
            Conclude(process, unawaited: null, exit);
            return;
        }

        StopRule rule = process.StopRule;
        rule.BeginStop();
        bool isAnyUnawaited = process.AsyncMethods.Waiting().Any(rule.MustAwait) || EntriesOf(process).Any(StopRule.MustAwait);
        string? unawaited = isAnyUnawaited ? MessageOf(process) : null;
        ConcludeAfter(StopRule.Instant);

        void ConcludeAfter(TimeSpan delay) => _ = new Alarm(process.World, delay, () =>
        {
            if (process.IsAlive && (process.Machine.IsPaused || process.IsStarving))
            {
                ConcludeAfter(PauseInterval);
            }
            else if (process.IsAlive)
            {
                Conclude(process, unawaited, exit);
            }
        });
    }

    /// <summary>Lists the resources in the ledger, and then the async methods that wait, innermost first.</summary>
    public static string DescribeAlive(Incarnation process)
    {
        // A method gets its task when it first waits, so a callee is older than its caller.
        IReadOnlyList<WaitingMethod> methods = process.AsyncMethods.Waiting();
        string?[] alive = [.. Shortened(EntriesOf(process)), .. Shortened(methods)];
        return string.Join(Array.Exists(alive, static text => text!.Contains('\n', StringComparison.Ordinal)) ? "\n" : "; ", alive);
    }

    private static void Conclude(Incarnation process, string? unawaited, Action exit)
    {
        (World world, Machine machine) = (process.World, process.Machine);
        process.Services.Check();
        foreach ((Exception exception, SimulatedTask owner) in process.AsyncMethods.Unobserved())
        {
            world.ReportUnobserved(owner, exception);
        }

        if (HasLeftovers(process))
        {
            machine.Fail(machine == world.Harness ? ViolationClass.Harness : ViolationClass.Leak, Outlived, MessageOf(process));
        }
        else if (unawaited is not null)
        {
            process.StopRule.ReportCancelledWork(Outlived, unawaited);
        }

        exit();
    }

    // A scenario is not stopped: its end is the end of the run, and it may abandon its own waits.
    private static bool HasLeftovers(Incarnation process) =>
        EntriesOf(process).Count > 0 || (process.Machine != process.World.Harness && process.AsyncMethods.Waiting().Count > 0);

    private static IReadOnlyList<LedgerEntry> EntriesOf(Incarnation process) => process.Machine.CallsAreAwaited
        ? process.Ledger.Snapshot() : [.. process.Ledger.Snapshot().Where(static entry => !StopRule.MayStay(entry))];

    private static string MessageOf(Incarnation process) => $"{process.Machine.Name} stopped, but still alive: {DescribeAlive(process)}";

    private static IEnumerable<string?> Shortened(IReadOnlyList<object> items)
    {
        IEnumerable<string?> listed = items.Take(ListedMax).Select(static item => item.ToString());
        return items.Count > ListedMax ? listed.Append($"and {items.Count - ListedMax} more") : listed;
    }
}
