// One stop in one world. Callers use the component until it is stopped, by one caller or by several concurrently. When a stop returns,
// the process must hold nothing of the component, and every pending call must then complete. Virtual time makes the bound exact. A strict
// subject promises more: a further stop takes no time, and a further start or use is refused with a clear error.

using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Leaks;

namespace SimGraph.Simulation.Stops;

/// <summary>Stops one component as planned.</summary>
internal sealed class StopRun
{
    public const int StepsMax = 5_000_000;

    private readonly StopSubject _subject;
    private readonly StopLab _lab;
    private readonly IPlatform _platform;
    private readonly StopComponent _component;
    private readonly Leftovers _leftovers;
    private readonly StopCallers _callers;

    private StopRun(StopSubject subject, StopLab lab, IPlatform platform)
    {
        (_subject, _lab, _platform) = (subject, lab, platform);
        _component = subject.Create(lab, platform);
        _leftovers = new Leftovers(lab, _component);
        _callers = new StopCallers(lab, platform, _component, _leftovers);
    }

    private StopPlan Plan => _lab.Plan;

    /// <summary>Runs the plan. The result's counters show which state the component was in when it was stopped.</summary>
    public static RunResult Run(StopSubject subject, StopPlan plan, ScenarioRequest? request = null)
    {
        WorldOptions options = request?.ToWorldOptions() ?? new WorldOptions { Seed = (ulong)plan.Seed };
        Growth growth = subject.FindGrowth();
        Growth OfMachine(Machine machine) => machine.Name == subject.MachineName ? growth : Growth.Unknown;
        options = options with { VirtualTimeMax = subject.TimeMax, StepsMax = StepsMax, Growth = OfMachine };
        return new World(options).Run(async (world, harness) =>
        {
            var lab = new StopLab(world, harness, subject, plan) { Growth = growth };
            Machine machine = lab.AddMachine(subject.MachineName);
            await subject.PrepareAsync(lab);
            Incarnation process = machine.Boot((platform, _) => new StopRun(subject, lab, platform).UseAsync());
            await process.Exited;
            await subject.EndAsync(lab);
        });
    }

    private async Task UseAsync()
    {
        if (Plan.Moment < TimeSpan.Zero)
        {
            await StopOnceAsync(Plan.FirstWay);
        }

        _callers.Begin();
        var starter = new TaskScope(_platform.Tasks, _subject.IsStrict ? StopLab.Starter : StopLab.UserScope);
        Task starting = await BeginStartAsync(starter);
        await WaitAsync();
        if (_component.IsStopIncomplete && _leftovers.IsEmpty)
        {
            // A component needs no stop if its failed start has left no work, and such a stop may wait for work that never began.
            await AbandonAsync();
        }

        _lab.World.Count(starting.IsCompleted ? _component.State : "starting");
        _lab.Paths.Phase = StopPhase.Stopping;
        await StopAllAsync();
        _lab.Paths.Phase = StopPhase.Stopped;
        await (_subject.IsStrict ? EndStrictlyAsync(starter, starting) : EndAsync(starter, starting));
    }

    // The start runs in its own task, so the checks can notice a close that it does not await. The task lives until the stop, because
    // some components leave a call running in it.
    private async Task<Task> BeginStartAsync(TaskScope starter)
    {
        var begun = new TaskCompletionSource<Task>();
        starter.Run(_component.StartName, async _ =>
        {
            Task starting = StartAsync();
            begun.SetResult(starting);
            await starting;
            await _callers.Released;
        });
        return await begun.Task;
    }

    private async Task WaitAsync()
    {
        if (Plan.Moment >= TimeSpan.Zero)
        {
            await _component.ReachStateAsync();
        }

        await _lab.IdleAsync();
        TimeSpan moment = Plan.Moment > TimeSpan.Zero ? Plan.Moment * _subject.Pace : TimeSpan.Zero;
        TimeSpan lead = Plan.FaultLead * _subject.Pace;
        lead = lead < moment ? lead : moment;
        _lab.RestFrom = Plan.HasRestingUsers ? _lab.Now + (moment / 2) : TimeSpan.MaxValue;
        _lab.Focus = _lab.Now + moment - lead;
        await StopLab.DelayAsync(_platform, moment - lead);
        if (Plan.DiskCallsBeforeFault > 0)
        {
            await _lab.WaitForDiskCallsAsync(Plan.DiskCallsBeforeFault);
        }

        await _lab.WaitForEventsAsync(Plan.EventsBeforeFault);
        _lab.Disturb();
        _lab.Focus = _lab.Now + lead;
        await _component.WaitForStopAsync(_platform, lead);
    }

    private async Task StopAllAsync()
    {
        var stops = new List<Task<bool>>();
        for (int caller = 0; caller < Plan.Stops; caller++)
        {
            stops.Add(StopOnceAsync(Plan.FirstWay + caller));

            // The timer of this pause is the test's own.
            using IDisposable pause = _leftovers.BeginCall();
            await StopLab.DelayAsync(_platform, caller + 1 < Plan.Stops ? Plan.StopSpread : TimeSpan.Zero);
        }

        bool inTime = false;
        foreach (Task<bool> stop in stops)
        {
            inTime = await stop;
        }

        if (!inTime)
        {
            // Once the disk has recovered, another stop must succeed.
            await StopLab.DelayAsync(_platform, Plan.HungTime);
            _lab.Require(await StopOnceAsync(Plan.FirstWay), "stop.stuck", "a stop timed out again, although the disk has recovered");
        }
    }

    // Returns false if the stop timed out, which is allowed only while the disk hangs.
    private async Task<bool> StopOnceAsync(int way)
    {
        _callers.IsStopping = true;
        using (_leftovers.BeginCall())
        {
            await _component.BeforeStopAsync();
        }

        Func<TimeSpan> elapsed = _lab.TimeStop();
        _leftovers.BeginStop();
        NoteStop("is called");
        bool inTime = true;
        try
        {
            using IDisposable call = _leftovers.BeginCall();
            TimeSpan limit = _subject.Bound + (_subject.IsStrict ? StopLab.Patience : TimeSpan.Zero);
            using Alarm hang = _leftovers.FailAfter(
                limit, "stop.hangs", $"{_component.StopName} has not returned {limit.TotalSeconds:0.###} s after the stop began");
            await _component.StopAsync(way);
            NoteStop("returns");
        }
        catch (StopTimeoutException) when (_subject.IsStrict && Plan.Fault == StopFault.HungDisk)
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
            await CheckStoppedAsync();
        }

        return inTime;
    }

    // Only the database's components are strict; a user's adds these lines itself. A repeated stop needs none.
    private void NoteStop(string what)
    {
        if (_subject.IsStrict && !_callers.IsStopped)
        {
            _lab.Note("stop", $"{_component.StopName} {what}");
        }
    }

    private async Task CheckStoppedAsync()
    {
        string when = $"{_component.StopName} has returned";
        if (!_subject.IsStrict)
        {
            _callers.IsStopped = true;
            if (!_component.IsStopIncomplete)
            {
                await _leftovers.CheckAfterUnwindingAsync(_component.Failure ?? when);
            }

            return;
        }

        // Other callers may still wait, each with a timer. Those are checked when the last one has returned.
        _leftovers.RequireNone(when, Leftovers.IsTimerOfCaller);
        _leftovers.RequireNoMethods(when);

        // Only the disk or a port may end a component with an error. A stop must not, even if it closes a part that a late task still uses.
        Task completion = _component.Completion;
        _lab.Require(completion.IsCompleted, "stop.completion-pending", "the component has stopped, but its Completion has not");
        if (completion.Exception?.InnerException is { } fatal && !IsCausedByMachine(fatal))
        {
            _lab.Require(false, "stop.fatal", $"a fatal error has no cause in the disk: {fatal.GetType().Name}: {fatal.Message}");
        }

        _component.CheckStopped();
    }

    private async Task StartAsync()
    {
        try
        {
            using (_leftovers.BeginCall())
            {
                using Alarm? hang = _subject.IsStrict ? null : _leftovers.FailAfter(
                    StopLab.Patience, "stop.start-hangs", _lab.IsDisturbed
                        ? "the start does not return, although its token has been cancelled"
                        : "the start does not return (set Run for a method that runs until the stop)");
                await _component.StartAsync(StopLab.Uncancelled);
            }

            _lab.Require(Plan.Moment >= TimeSpan.Zero, "stop.restarted", "a start after the stop succeeded");
        }
        catch (Exception exception) when (_component.IsAnswer(exception) || _component.IsRefusal(exception) || IsTakenPort(exception))
        {
            // The component was stopped first, or the disk or a port failed.
            _lab.World.Count("start failed");

            // Its owner need not stop it after that. On a hung disk, the start may have given up waiting for its parts.
            bool hasFailedAlone = !_callers.IsStopping && Plan.Fault != StopFault.HungDisk;
            if (hasFailedAlone && IsCausedByMachine(exception))
            {
                _leftovers.RequireNone("a start has failed", static entry => entry is { Kind: LedgerKind.Timer, CreatedBy: StopLab.Main });
            }
        }
    }

    private bool IsCausedByMachine(Exception exception) => _subject.IsCausedByDisk(exception) || IsTakenPort(exception);

    private bool IsTakenPort(Exception exception) =>
        Plan.Fault == StopFault.TakenPorts && exception is NetworkException { Error: NetworkError.AddressInUse };

    // The tasks of the callers live until the last check, so that it can name the work that they have left behind.
    private async Task EndAsync(TaskScope starter, Task starting)
    {
        using (_leftovers.FailAfter(_subject.Bound + StopLab.Patience, "stop.call-pending", StopCallers.PendingText))
        {
            await starting;
            using (_leftovers.BeginCall())
            {
                await _component.CloseAsync();
            }

            await _callers.WaitForPendingAsync();
        }

        _leftovers.CheckRetainer(_subject.Name);
        string when = _component.Failure ?? $"{_component.StopName} and all pending calls have returned";
        if (await _leftovers.CheckAfterUnwindingAsync(when) || _component.Failure is not null)
        {
            if (_component.Failure is null)
            {
                GracefulExit.CheckExceptions(_lab.Machine.Process!);
            }

            await AbandonAsync();
        }

        _callers.Release();
        await _callers.EndAsync();
        await starter.StopAsync();
    }

    // Ends the run, and never returns. An orderly exit would check again what has been judged, or what a failure excuses.
    private Task AbandonAsync()
    {
        _lab.IsAbandoned = true;
        _lab.Machine.ExitHosted(failure: null);
        return new TaskCompletionSource().Task;
    }

    private async Task EndStrictlyAsync(TaskScope starter, Task starting)
    {
        _callers.IsStopped = true;
        _callers.Release();

        // Like any other pending call, a start may need a further step to end.
        _leftovers.RequireNone(
            "the stop has returned", entry => !starting.IsCompleted && Leftovers.IsTimerOfCaller(entry) && entry.CreatedBy != StopLab.Main);
        await starting;
        _leftovers.RequireNone("the stop and the start have returned");
        await _callers.RequireEndAsync(_subject.AnswerTimeout);
        await starter.StopAsync();
        await RefuseAsync();
        _lab.Machine.Disk.Heal();
        _lab.Paths.Phase = StopPhase.Auditing;
        await _component.AuditAsync(_platform);
        if (Plan.HasFailedReopenings)
        {
            await _lab.ReopenWithFailuresAsync(() => _component.AuditAsync(_platform));
        }

        await _component.CloseAsync();
        await _subject.AuditDiskAsync(_lab, _platform);
        _lab.Paths.RequireAllReleased();
    }

    private async Task RefuseAsync()
    {
        TimeSpan begun = _lab.Now;
        _lab.Require(await StopOnceAsync(Plan.FirstWay) && begun == _lab.Now, "stop.repeated", "a further stop took time");
        try
        {
            await _component.StartAsync(StopLab.Uncancelled);
            _lab.Require(false, "stop.restarted", "a start after the stop succeeded");
        }
        catch (Exception refusal) when (_component.IsRefusal(refusal) || _component.IsAnswer(refusal))
        {
            _lab.Require(
                refusal.Message.Contains("stop", StringComparison.Ordinal), "stop.unclear-refusal",
                $"a start after the stop failed with a message that does not name the stop: {refusal.Message}");
        }

        _leftovers.RequireNone("a start was refused");
    }
}
