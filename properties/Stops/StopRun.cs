// One stop in one world. Tasks use the component until it is stopped, by one caller or by several concurrently. At the moment any stop
// returns, the machine's ledger must hold nothing of the component. Every pending call must complete, a further stop must take no time, and
// a further start or use must be refused with a clear error. Virtual time makes the bound exact.

using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Stops;

/// <summary>Stops one component as planned.</summary>
internal sealed class StopRun
{
    private const string Main = StopLab.Main;
    private const string Starter = StopLab.Starter;
    private const string Operations = StopLab.Operations;
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(2);
    private static readonly TimeSpan Grace = 2 * Think;
    private readonly StopSubject _subject;
    private readonly StopLab _lab;
    private StopComponent? _component;
    private readonly TaskCompletionSource _stopped = new();
    private bool _isStopping;
    private TimeSpan _restFrom = TimeSpan.MaxValue;

    private StopRun(StopSubject subject, StopLab lab)
    {
        _subject = subject;
        _lab = lab;
    }

    private StopComponent Component => _component!;

    private StopPlan Plan => _lab.Plan;

    /// <summary>Runs the plan. The result's counters show which state the component was in when it was stopped.</summary>
    public static RunResult Run(StopSubject subject, StopPlan plan, ScenarioRequest? request = null) => Worlds.Run(
        (ulong)plan.Seed,
        async (world, harness) =>
        {
            var lab = new StopLab(world, harness, plan);
            var run = new StopRun(subject, lab);
            Machine machine = lab.AddMachine(subject.MachineName);
            await subject.PrepareAsync(lab);
            Incarnation process = machine.Boot((platform, _) => run.UseAsync(platform));
            await process.Exited;
            await lab.EndAsync();
        },
        options => (request?.ToWorldOptions() ?? options) with { VirtualTimeMax = TimeSpan.FromMinutes(30), StepsMax = 5_000_000 });

    private async Task UseAsync(IPlatform platform)
    {
        _component = _subject.Create(_lab, platform);
        var operations = new TaskScope(platform.Tasks, Operations);
        if (Plan.Moment < TimeSpan.Zero)
        {
            await StopOnceAsync(Plan.FirstWay);
        }

        for (int user = 0; user < Component.Operators; user++)
        {
            int number = user;
            operations.Run("use", _ => OperateAsync(platform, number));
        }

        var starter = new TaskScope(platform.Tasks, Starter);
        Task starting = await BeginStartAsync(starter);
        await WaitAsync(platform);
        _lab.World.Count(starting.IsCompleted ? Component.State : "starting");
        _lab.Paths.Phase = StopPhase.Stopping;
        await StopAllAsync(platform);
        _lab.Paths.Phase = StopPhase.Stopped;
        _stopped.SetResult();
        AssertNothingIsLeft("the stop has returned", entry => !starting.IsCompleted && IsTimerOfStart(entry));
        await starting;
        AssertNothingIsLeft("the stop and the start have returned");
        await EndOperationsAsync(platform, operations);
        await starter.StopAsync();
        await RefuseAsync();
        _lab.Machine.Disk.Heal();
        _lab.Paths.Phase = StopPhase.Auditing;
        await Component.AuditAsync(platform);
        if (Plan.HasFailedReopenings)
        {
            await _lab.ReopenWithFailuresAsync(() => Component.AuditAsync(platform));
        }

        await Component.CloseAsync();
        await StoredTrees.RequireIntactAsync(_lab, platform);
        _lab.Paths.RequireAllReleased();
        Assert.Equal(1, _lab.Machine.Process!.Ledger.Count);
    }

    // The start runs in its own task, so the checks can notice a close that it does not await. The task lives until the stop, because
    // some components leave a call running in it.
    private async Task<Task> BeginStartAsync(TaskScope starter)
    {
        var begun = new TaskCompletionSource<Task>();
        starter.Run("start", async _ =>
        {
            Task starting = StartAsync();
            begun.SetResult(starting);
            await starting;
            await _stopped.Task;
        });
        return await begun.Task;
    }

    private async Task WaitAsync(IPlatform platform)
    {
        if (Plan.Moment >= TimeSpan.Zero)
        {
            await Component.ReachStateAsync();
        }

        TimeSpan moment = Plan.Moment > TimeSpan.Zero ? Plan.Moment * _subject.Pace : TimeSpan.Zero;
        TimeSpan lead = Plan.FaultLead * _subject.Pace;
        lead = lead < moment ? lead : moment;
        _restFrom = Plan.HasRestingUsers ? _lab.Now + (moment / 2) : TimeSpan.MaxValue;
        await DelayAsync(platform, moment - lead);
        if (Plan.DiskCallsBeforeFault > 0)
        {
            await _lab.WaitForDiskCallsAsync(Plan.DiskCallsBeforeFault);
        }

        _lab.Disturb();
        await DelayAsync(platform, lead);
    }

    private async Task StopAllAsync(IPlatform platform)
    {
        var stops = new List<Task<bool>>();
        for (int caller = 0; caller < Plan.Stops; caller++)
        {
            stops.Add(StopOnceAsync(Plan.FirstWay + caller));
            await DelayAsync(platform, caller + 1 < Plan.Stops ? Plan.StopSpread : TimeSpan.Zero);
        }

        bool inTime = false;
        foreach (Task<bool> stop in stops)
        {
            inTime = await stop;
        }

        if (!inTime)
        {
            // Once the disk has recovered, another stop must succeed.
            await DelayAsync(platform, Plan.HungTime);
            _lab.Require(await StopOnceAsync(Plan.FirstWay), "stop.stuck", "a stop timed out again, although the disk has recovered");
        }
    }

    // Returns false if the stop timed out, which is allowed only while the disk hangs.
    private async Task<bool> StopOnceAsync(int way)
    {
        _isStopping = true;
        await Component.BeforeStopAsync();
        Func<TimeSpan> elapsed = _lab.TimeStop();
        bool inTime = true;
        try
        {
            await Component.StopAsync(way);
        }
        catch (StopTimeoutException) when (Plan.Fault == StopFault.HungDisk)
        {
            inTime = false;
        }

        TimeSpan took = elapsed();
        _lab.Require(
            took <= _subject.Bound, "stop.late",
            $"a stop took {took.TotalSeconds:0.###} s, but its bound is {_subject.Bound.TotalSeconds:0.###} s");
        _lab.Require(
            Plan.Fault != StopFault.None || took <= _subject.BoundWithoutFault, "stop.needs-timeout",
            $"a stop without any fault took {took.TotalSeconds:0.###} s");
        if (inTime)
        {
            // Other callers may still wait, each with a timer. Those are checked when the last one has returned.
            AssertNothingIsLeft("a stop has returned", IsTimerOfCaller);
            CheckCompletion();
            Component.CheckStopped();
        }

        return inTime;
    }

    // Only the disk or a port may end a component with an error. A stop must not, even if it closes a part that a late task still uses.
    private void CheckCompletion()
    {
        Task completion = Component.Completion;
        _lab.Require(completion.IsCompleted, "stop.completion-pending", "the component has stopped, but its Completion has not");
        if (completion.Exception?.InnerException is { } fatal && !IsCausedByDisk(fatal) && !IsTakenPort(fatal))
        {
            _lab.World.Fail(
                ViolationClass.Safety, "stop.fatal", $"a fatal error has no cause in the disk: {fatal.GetType().Name}: {fatal.Message}");
        }
    }

    private static bool IsCausedByDisk(Exception? exception) =>
        exception is not null && (exception is DiskException or LsmStalledException || IsCausedByDisk(exception.InnerException));

    private async Task StartAsync()
    {
        try
        {
            await Component.StartAsync(StopLab.Uncancelled);
            _lab.Require(Plan.Moment >= TimeSpan.Zero, "stop.restarted", "a start after the stop succeeded");
        }
        catch (Exception exception) when (Component.IsAnswer(exception) || Component.IsRefusal(exception) || IsTakenPort(exception))
        {
            // The component was stopped first, or the disk or a port failed.
            _lab.World.Count("start failed");

            // Its owner need not stop it after that. On a hung disk, the start may have given up waiting for its parts.
            bool hasFailedAlone = !_isStopping && Plan.Fault != StopFault.HungDisk;
            if (hasFailedAlone && (IsCausedByDisk(exception) || IsTakenPort(exception)))
            {
                AssertNothingIsLeft("a start has failed", static entry => entry is { Kind: LedgerKind.Timer, CreatedBy: Main });
            }
        }
    }

    private bool IsTakenPort(Exception exception) =>
        Plan.Fault == StopFault.TakenPorts && exception is NetworkException { Error: NetworkError.AddressInUse };

    private async Task OperateAsync(IPlatform platform, int user)
    {
        while (true)
        {
            if (_lab.Now > _restFrom)
            {
                await _stopped.Task;
            }

            bool wasStopped = _stopped.Task.IsCompleted;
            try
            {
                await Component.OperateAsync(user);
                _lab.Require(!wasStopped, "stop.still-usable", "an operation after the stop succeeded");
                _lab.World.Count("operations");
            }
            catch (Exception exception) when (Component.IsRefusal(exception))
            {
                _lab.World.Count("refusals");
                if (wasStopped)
                {
                    return;
                }

                if (_isStopping)
                {
                    // Try once more after the stop has returned.
                    await _stopped.Task;
                    continue;
                }
            }
            catch (Exception exception) when (Component.IsAnswer(exception))
            {
                _lab.World.Count("failures");
                if (wasStopped)
                {
                    return;
                }
            }

            await DelayAsync(platform, Think);
        }
    }

    private async Task RefuseAsync()
    {
        TimeSpan begun = _lab.Now;
        Assert.True(await StopOnceAsync(Plan.FirstWay));
        _lab.Require(begun == _lab.Now, "stop.repeated", "a further stop took time");
        Exception? refusal = await Record.ExceptionAsync(() => Component.StartAsync(StopLab.Uncancelled));
        _lab.Require(refusal is not null, "stop.restarted", "a start after the stop succeeded");
        Assert.True(Component.IsRefusal(refusal!) || Component.IsAnswer(refusal!), $"a start after the stop failed with {refusal}");
        Assert.Contains("stop", refusal!.Message, StringComparison.Ordinal);
        AssertNothingIsLeft("a start was refused");
    }

    // A stopped component does no more work, so a caller that is still waiting would wait forever.
    private async Task EndOperationsAsync(IPlatform platform, TaskScope operations)
    {
        TimeSpan closing = Plan.HasSlowInnerStops ? StopPathChecks.SlowClosing : TimeSpan.Zero;
        await DelayAsync(platform, Grace + closing + _subject.AnswerTimeout);
        _lab.Require(operations.SnapshotAlive().Count == 0, "stop.call-pending", "a call is still pending after the stop");
        await operations.StopAsync();
    }

    private void AssertNothingIsLeft(string when, Func<LedgerEntry, bool>? isExcused = null)
    {
        LedgerEntry[] left =
        [
            .. _lab.Machine.Process!.Ledger.Snapshot()
                .Where(entry => !BelongsToTest(entry) && Component.Owns(entry))
                .Where(entry => isExcused?.Invoke(entry) != true),
        ];
        if (left.Length > 0)
        {
            _lab.World.Fail(ViolationClass.Leak, "stop.outlived", $"{when}; still alive: {string.Join("; ", left.Take(8))}");
        }
    }

    private static bool BelongsToTest(LedgerEntry entry) => entry.Kind switch
    {
        LedgerKind.Task => IsCaller(entry.Name) || entry.Name.StartsWith(Operations, StringComparison.Ordinal),
        LedgerKind.Timer => entry.CreatedBy.StartsWith(Operations, StringComparison.Ordinal),
        _ => false,
    };

    private static bool IsTimerOfCaller(LedgerEntry entry) => entry.Kind == LedgerKind.Timer && IsCaller(entry.CreatedBy);

    // Like any other pending call, a start may need a further step to end.
    private static bool IsTimerOfStart(LedgerEntry entry) => IsTimerOfCaller(entry) && entry.CreatedBy != Main;

    private static bool IsCaller(string task) => task == Main || task.StartsWith(Starter, StringComparison.Ordinal);

    private static async Task DelayAsync(IPlatform platform, TimeSpan delay)
    {
        if (delay > TimeSpan.Zero)
        {
            await platform.Clock.DelayAsync(delay, StopLab.Uncancelled);
        }
    }
}
