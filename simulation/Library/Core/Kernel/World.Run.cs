using System.Diagnostics;
using SimGraph.Runtime;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Kernel;

public sealed partial class World
{
    private RunResult? _result;
    private bool _hasReachedBreak;
    private int _addedDays;

    private TimeSpan TimeMax => Options.VirtualTimeMax + TimeSpan.FromDays(_addedDays);

    internal StepWatchdog? Watchdog { get; private set; }

    /// <summary>Runs the scenario to its end, a violation or a limit. The scenario runs as a task of the <see cref="Harness"/>.</summary>
    public RunResult Run(Func<World, IPlatform, Task> scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        Invariant.Check(!_ended && !Harness.IsOn, "a world runs once");
        Invariant.Check(Scheduler.IsOwnerThread, "a world runs on the thread that created it");
        SchedulerEnd end = SchedulerEnd.Halted;
        string? assertion = null;
        if (FindGap() is { } gap)
        {
            Fail(ViolationClass.Harness, TrackingGap.ViolationName, $"the run would prove nothing: {gap}");
        }
        else
        {
            using (Watchdog = StepWatchdog.Watch(this))
            {
                (end, assertion) = Options.HostsPrograms ? (RunOnThisThread(scenario), null)
                    : AssertionScopes.Without(() => (RunOnThisThread(scenario), AssertionScopes.Withheld()));
            }
        }

        return _result ?? Finish(end, assertion);
    }

    /// <summary>Gives the verdict while threads are still blocked. It must come before they unwind, because that runs their code.</summary>
    internal void FinishBeforeUnwinding(SchedulerEnd end)
    {
        Tasks!.Stop();
        _result = Finish(end, AssertionScopes.Withheld());
        IsUnwinding = true;
    }

    private RunResult Finish(SchedulerEnd end, string? assertion)
    {
        // The watchdog halts a run even if its long step then ends.
        Violation ??= Watchdog?.Overdue;
        Conclude(end, assertion);
        bool stopped = end == SchedulerEnd.Aborted || (end == SchedulerEnd.StepLimit && Options.StopAtStep <= Options.StepsMax);
        RunResult result = Result(stopped && Violation is null);
        return Interceptor?.Explain(result) ?? result;
    }

    // Returns what keeps this process from showing the run's tasks and timers.
    private string? FindGap() => Options switch
    {
        { HostsPrograms: true } => null,
        { TracksTasks: true } when TrackingGap.Reason is { } reason => reason,
        _ when IsIntercepted => PatchedRuntime.Problem,
        _ when DotNetCode.IsSimulated => null,
        _ => (Options.TracksTasks ? PatchedRuntime.Absence : null) ?? EscapeListener.Problem,
    };

    private SchedulerEnd RunOnThisThread(Func<World, IPlatform, Task> scenario)
    {
        SynchronizationContext? outer = SynchronizationContext.Current;
        using PatchedRuntime.Scope enclosing = PatchedRuntime.Use(null);
        bool isListening = !Options.HostsPrograms && !IsIntercepted;
        if (isListening && !DotNetCode.IsSimulated)
        {
            ServiceChecks.Connect();
        }

        World? outerWorld = EscapeListener.Enter(isListening ? this : null);
        Pool = Tasks is not null && isListening && EscapeListener.IsListening && LocalPoolQueue.Install() is { } queue
            ? new(this, Tasks, queue) : null;
        Tasks?.Start();
        SchedulerEnd end = default;
        try
        {
            ExecutionContext.Run(
                ExecutionContext.Capture()!,
                _ =>
                {
                    _mark.Value = this;
                    Harness.ExpectsFailure = ReportScenarioFailure;
                    Harness.Boot((platform, _) => scenario(this, platform));
                    end = Interceptor?.Drive(RunScheduler) ?? RunScheduler();
                },
                null);
        }
        finally
        {
            (IsUnwinding ? null : Tasks)?.Stop();
            Pool?.Dispose();
            EscapeListener.Leave(outerWorld);
            SynchronizationContext.SetSynchronizationContext(outer);
        }

        return end;
    }

    private SchedulerEnd RunScheduler()
    {
        long stepsMax = Math.Min(Options.StepsMax, Options.StopAtStep);
        if (Options.BreakAtStep < stepsMax)
        {
            SchedulerEnd end = RunUntil(Options.BreakAtStep);
            if (end != SchedulerEnd.StepLimit)
            {
                return end;
            }

            // Each thread that continues the loop gets here.
            if (!_hasReachedBreak)
            {
                // The requested step runs next: step into item.Callback.
                _hasReachedBreak = true;
                Debugger.Break();
            }
        }

        return RunUntil(stepsMax);
    }

    // The default limit ends a run that is busy without an end. A long wait that costs little, or that the scenario has chosen, is none.
    private SchedulerEnd RunUntil(long stepsMax)
    {
        const int EventsOfIdleRun = 100_000, DaysMax = 730;
        bool WaitsLong() => Scheduler.EventsFired < EventsOfIdleRun
            || Harness.Process?.Ledger.Snapshot().Any(static entry => entry.Timer?.Delay >= TimeSpan.TicksPerHour) is true;

        SchedulerEnd end;
        while ((end = Scheduler.Run(stepsMax, TimeMax.Ticks)) == SchedulerEnd.TimeLimit
            && !Options.HasOwnTimeMax && !Options.HostsPrograms && _addedDays < DaysMax && WaitsLong())
        {
            _addedDays++;
        }

        return end;
    }

    private void Conclude(SchedulerEnd end, string? assertion)
    {
        if (_escapes.Conclude(Violation, isIdle: end == SchedulerEnd.Idle && !IsIntercepted) is { } escape)
        {
            Violation = new Violation(ViolationClass.Nondeterminism, Escapes.Name, escape, Scheduler.Steps, Now);
        }

        // A lost exception is often the reason why a run hangs, so it is reported first.
        bool isComplete = end != SchedulerEnd.Aborted && Scheduler.Steps < Options.StopAtStep;
        if (Violation is null && isComplete)
        {
            Tasks?.Conclude();
            Scheduler.Invariants?.Conclude();
            if (assertion is not null)
            {
                Fail(ViolationClass.Safety, "scenario.AssertionException", $"an assertion has failed in an unfinished scope: {assertion}");
            }
        }

        switch (end)
        {
            case SchedulerEnd.Idle:
                ReportNoEnd("liveness.deadlock", subject: null, "nothing is ready and no timer is set, but the scenario has not ended");
                break;
            case SchedulerEnd.TimeLimit:
                ReportNoEnd("liveness.time-limit", "the run", $"exceeded {TimeMax} of virtual time");
                break;
            case SchedulerEnd.StepLimit when Options.StopAtStep > Options.StepsMax:
                ReportNoEnd("liveness.step-limit", "the run", $"exceeded {Options.StepsMax} steps");
                break;
        }

        ConcludeFindings(isComplete);
        _ended = true;
    }

    private string DescribeAlive() => string.Join(
        " | ",
        _machines.Where(machine => machine.IsOn).Select(machine => $"{machine.Name}: {GracefulExit.DescribeAlive(machine.Process!)}"));

    private SortedDictionary<string, T> WithoutSecrets<T>(SortedDictionary<string, T> counts) => Trace.Secrets?.HideNames(counts) ?? counts;

    private RunResult Result(bool stopped) => new()
    {
        Seed = Options.Seed,
        Hash = Scheduler.Hash,
        Steps = Scheduler.Steps,
        EventsFired = Scheduler.EventsFired,
        ExtraWork = ExtraWork + ThreadWork,
        Preemptions = Preemptions,
        Builds = [.. Builds.Distinct()],
        VirtualTime = Now,
        Violation = Violation is null ? null : WithoutSecrets(Violation),
        Further = Violation is null ? []
            : [.. _found.Select(static one => one.Violation).Where(one => !ReferenceEquals(one, Violation)).Select(WithoutSecrets)],
        Stopped = stopped,
        Faults = new SortedDictionary<string, long>(_faults, StringComparer.Ordinal),
        Probes = WithoutSecrets(Probes.Snapshot()),
        Counters = WithoutSecrets(new SortedDictionary<string, long>(_counters, StringComparer.Ordinal)),
        Checkpoints = Trace.Checkpoints,
    };
}
