namespace SimGraph.Simulation.Kernel;

/// <summary>Applies the <see cref="StopPolicy"/> when the program of a process has returned.</summary>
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
        if (process.Machine.IsStrict)
        {
            Conclude(process, check: null, exit);
            return;
        }

        process.StopPolicy.BeginStop();
        var check = new StopCheck(process, Outlived, left => MessageOf(process, string.Join('\n', Shortened(left))))
        {
            EndsProcess = process.IsBuilt,
        };
        if (check.Begin(couldWait: true) || process.QueuedWork > 0)
        {
            ConcludeAfter(StopPolicy.Instant);
        }
        else
        {
            Conclude(process, check, exit);
        }

        void ConcludeAfter(TimeSpan delay) => _ = new Alarm(process.World, delay, () =>
        {
            if (process.IsAlive && (process.Machine.IsPaused || process.IsStarving))
            {
                ConcludeAfter(PauseInterval);
            }
            else if (process.IsAlive && process.StopPolicy.TryProlong())
            {
                ConcludeAfter(StopPolicy.Instant);
            }
            else if (process.IsAlive)
            {
                Conclude(process, check, exit);
            }
        });
    }

    /// <summary>Lists what is alive in a process that hangs. Only the stacks of threads can explain that, so those come first.</summary>
    public static string DescribeAlive(Incarnation process) => Describe(
        process, [.. EntriesOf(process).OrderBy(static entry => entry.Kind != LedgerKind.Thread)
            .Select(static entry => entry.Kind == LedgerKind.Thread ? (object)entry : entry.Headline)]);

    /// <summary>Fails the run if a process that is about to end has lost an exception.</summary>
    public static void CheckExceptions(Incarnation process)
    {
        process.Services.Check();
        foreach ((Exception exception, SimulatedTask owner) in process.AsyncMethods.Unobserved())
        {
            process.World.ReportUnobserved(owner, exception);
        }
    }

    private static void Conclude(Incarnation process, StopCheck? check, Action exit)
    {
        (World world, Machine machine) = (process.World, process.Machine);
        check?.Conclude();
        CheckExceptions(process);
        if (check is null && HasLeftovers(process))
        {
            string message = MessageOf(process, Describe(process, EntriesOf(process)));
            machine.Fail(machine == world.Harness ? ViolationClass.Harness : ViolationClass.Leak, Outlived, message);
        }

        process.Rules?.RequireAllReleased();
        process.Rules?.RequireAllAnswered();
        process.DiskRules?.RequireErrorsReported();
        exit();
    }

    // A scenario is not stopped: its end is the end of the run, and it may abandon its own waits. The clients of its servers keep
    // pools of connections, with timers and threads.
    private static bool HasLeftovers(Incarnation process) => process.Machine == process.World.Harness
        ? EntriesOf(process).Any(entry => !process.World.HasServers || entry.Kind == LedgerKind.Task)
        : EntriesOf(process).Count > 0 || process.AsyncMethods.Waiting().Count > 0;

    private static IReadOnlyList<LedgerEntry> EntriesOf(Incarnation process) => process.Machine.CallsAreAwaited
        ? process.Ledger.Snapshot() : [.. process.Ledger.Snapshot().Where(static entry => !StopPolicy.MayStay(entry))];

    // A method gets its task when it first waits, so a callee is older than its caller, and comes first.
    private static string Describe(Incarnation process, IReadOnlyList<object> resources)
    {
        string?[] alive = [.. Shortened(resources), .. Shortened(process.AsyncMethods.Waiting())];
        return string.Join(Array.Exists(alive, static text => text!.Contains('\n', StringComparison.Ordinal)) ? "\n" : "; ", alive);
    }

    private static string MessageOf(Incarnation process, string alive) => $"{process.Machine.Name} stopped, but still alive: {alive}";

    private static IEnumerable<string?> Shortened(IReadOnlyList<object> items)
    {
        IEnumerable<string?> listed = items.Take(ListedMax).Select(static item => item.ToString()).Distinct();
        return items.Count > ListedMax ? listed.Append($"and {items.Count - ListedMax} more") : listed;
    }
}
