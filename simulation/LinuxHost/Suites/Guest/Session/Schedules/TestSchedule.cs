using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Interception.Races.Detection;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Session.Schedules;

/// <summary>Interrupts the threads of a process while a test is running, and records where.</summary>
internal sealed class TestSchedule : IThreadSchedule
{
    private const int SteeredSwitchesMax = 32;
    private const int SteeredStallsMax = 3;

    private readonly HostedProcess _process;
    private readonly ThreadControl _threads;
    private readonly TestRun _run;
    private readonly TestSession _session;
    private readonly TestChoices _choices;
    private readonly Dictionary<long, Interruption>? _given;
    private readonly List<long>? _preemptible;
    private readonly bool _hasFinePoints;
    private readonly InterruptionLog? _log;
    private readonly List<Interruption> _occurred = [];
    private readonly List<(string Test, long Step)> _beginnings = [];
    private readonly Strand _root = new(0);
    private readonly PauseLimit? _steered;
    private readonly TimedPoints? _timed;
    private InterruptionDraw? _draw;
    private Strand? _delayed;
    private Strand? _lastAccessor;
    private Strand? _timerSetter;
    private bool _usesThreads;
    private ulong _behavior;

    public TestSchedule(HostedProcess process, ThreadControl threads, TestSession session)
    {
        TestRun run = session.Run;
        (_process, _threads, _run, _session) = (process, threads, run, session);
        _choices = (TestChoices)World.Options.Choices!;
        _given = run.Interruptions?.DistinctBy(static one => one.Point).ToDictionary(static one => one.Point);
        _preemptible = run.ListsPoints ? [] : null;
        _hasFinePoints = run.ListsPoints || run.Interruptions?.Any(static one => one.Rival is not null) == true;
        _steered = _given is null && run.Steering is { } steering ? new(steering.Stalls ? SteeredStallsMax : SteeredSwitchesMax) : null;
        _timed = run is { Seed: TestRun.QuietSeed, Tests: [_], NeedsRecording: false } ? new TimedPoints() : null;
        _log = run.IsDescribed ? new InterruptionLog(() => (World.Trace.LastNumber, World.Now, World.Scheduler.Steps)) : null;
        _choices.SwitchedOut = process.Incarnation.CreateTask("switched out", CancellationToken.None);
        session.Began += BeginTest;
        session.Began += test => Mark(test, ThreadEventKind.Begin);
        session.Ended += test => Mark(test, ThreadEventKind.End);
        session.Contribute(AddTo);
    }

    private World World => _process.Machine.World;

    public Strand Fork()
    {
        Strand? parent = _threads.Current is null ? null : ThreadControl.Self?.Strand;
        var strand = new Strand((parent ?? _root).NextChildId()) { IsCreatedInTest = _session.IsInTest };
        if (strand.IsCreatedInTest && parent is not null)
        {
            // A run without interruptions may end before the new thread or work item starts.
            _usesThreads = true;
            _log?.OnFork(parent, strand);
        }

        return strand;
    }

    public void Continue(HostedThread self)
    {
        if (_session.IsInTest && self is { Initializers: 0, Strand: { } strand })
        {
            _usesThreads |= strand.IsCreatedInTest;
            _log?.Pending.OnContinue(strand);
            TimeSpan? stall = Decide(strand, call: null);
            ListBeginningOfStep(strand.Point);
            if (stall is not null)
            {
                Interrupt(self, stall.Value, call: null, subject: null);
            }

            _timed?.OnContinue(strand);
        }
    }

    /// <summary>Called before the program uses a clock or a timer. Two such uses may have no access between them.</summary>
    public void ReachClock(HostedThread self)
    {
        if (!_session.IsInTest || self is not { Initializers: 0, Strand: { } strand })
        {
            return;
        }

        strand.AdvanceToClock();
        _timerSetter = null;
        _timed?.OnAccess(strand, label: null);
        if (GivenAt(strand.Point) is { } given)
        {
            Interrupt(self, given.Stall, call: null, subject: null);
        }
    }

    /// <summary>Called when any code sets or changes a timer.</summary>
    public void OnTimer(HostedThread self) => _timerSetter = self.Strand;

    /// <summary>Called after a call of the program that may have set a timer. A stall here lets that fire at once.</summary>
    public void ReturnFromTimer(HostedThread self)
    {
        if (!_session.IsInTest || self is not { Initializers: 0, Strand: { } strand } || strand != _timerSetter)
        {
            return;
        }

        _timed?.OnTimerSet(strand);
        if (GivenAt(strand.PointAfterTimer) is { } given)
        {
            Interrupt(self, given, call: null, subject: null);
        }
    }

    /// <summary>Called when any code creates an exception, which may be that of an assertion.</summary>
    public void OnException(HostedThread self, Exception exception)
    {
        if (_session.IsInTest && self.Strand is { } strand)
        {
            _log?.Pending.OnException(strand, exception);
        }
    }

    public void ReachFinePoint(HostedThread self, string? site)
    {
        if (!_hasFinePoints || !_session.IsInTest || self.Strand is not { } strand)
        {
            return;
        }

        strand.AdvanceToFinePoint();
        if (_preemptible is not null && MayBePreempted())
        {
            List(strand.Point);
        }

        string? label = _log is null || string.IsNullOrEmpty(site) ? null : site.Split('\n')[0];
        if (GivenAt(strand.Point) is { } given)
        {
            Interrupt(self, given.Stall, ThreadCall.Switch, label);
        }
        else
        {
            _log?.OnAccess(strand, ThreadCall.Switch, label);
        }
    }

    /// <summary>Called when a thread reads a clock, sets a timer, sleeps, or waits with a timeout.</summary>
    public void OnUseOfTime()
    {
        if (_session.IsInTest)
        {
            _timed?.OnUseOfTime();
        }
    }

    public TimeSpan? Reach(HostedThread self, ThreadCall call, object? subject, string? label)
    {
        if (!_session.IsInTest || self.Strand is not { } strand)
        {
            return null;
        }

        TimeSpan? stall = Decide(strand, call);
        _timed?.OnAccess(strand, label);
        if (_preemptible is not null && call != ThreadCall.SwitchInPackage && MayBePreempted())
        {
            List(strand.Point);
        }

        if (_steered is not null && _delayed is null && label == _run.Steering!.Place && _steered.TryTake())
        {
            (_delayed, stall) = (strand, _run.Steering.Stalls ? InterruptionDraw.StallMax : TimeSpan.Zero);
        }

        if (stall is null)
        {
            Access(strand, call, subject);
        }

        return stall;
    }

    public void Record(HostedThread self, ThreadCall call, object? subject) => _log?.OnAccess(self.Strand!, call, subject);

    public void Locate(HostedThread self, PendingAccess access) =>
        _log?.Locate(self.Strand!, access.IsCall ? null : access.Label.ToString(), access.Address);

    public void OnRace(DetectedRace race) => _log?.OnRace(race.First.Label, race.Second.Label);

    public void Note(HostedThread self, string action) => Note(self, action, timer: null);

    /// <summary>The same for an action that may set a timer.</summary>
    public void Note(HostedThread self, string action, object? timer)
    {
        if (_log is not null && _session.IsInTest && self is { Initializers: 0, Strand: { } strand } && Caller.Process is not null)
        {
            _log.OnCall(strand, action, timer);
        }
    }

    public void Interrupt(HostedThread self, TimeSpan stall, ThreadCall? call, object? subject) =>
        Interrupt(self, GivenAt(self.Strand!.Point) ?? new Interruption(self.Strand.Point, stall), call, subject);

    private void Interrupt(HostedThread self, Interruption first, ThreadCall? call, object? subject)
    {
        (Strand strand, TimeSpan stall) = (self.Strand!, first.Stall);
        _behavior = stall > TimeSpan.Zero ? StableHash.Combine(_behavior, ~(ulong)strand.Point) : _behavior;
        _log?.OnInterrupt(strand, stall, call, subject);

        SimulatedTask? own = self.Task;
        self.Task = _choices.SwitchedOut;

        // Preempted threads continue in the order of their preemptions. One that is preempted again at once lets a later one go first.
        Interruption? next = first;
        for (int count = 1; next is not null; count++)
        {
            _occurred.Add(next);
            _choices.SwitchTo(next.Rival);
            _threads.Suspend(next.Stall);
            long resumption = strand.PointOfResumption(count);
            ListBeginningOfStep(resumption);
            next = GivenAt(resumption);
        }

        self.Task = own;
        _delayed = _delayed == strand ? null : _delayed;

        _log?.OnResume(strand);
        if (call is { } access)
        {
            Access(strand, access, subject);
        }
    }

    private TestRunResult AddTo(TestRunResult result) => result with
    {
        Interruptions = _occurred,
        Behavior = _behavior,
        IsDeadlock = result.Verdict == TestVerdict.Hung && _process.Races.Deadlocked is not [],
        TimedPoints = _timed?.Choose() ?? [],
        Accesses = _timed?.Accesses ?? 0,
        Preemptible = _preemptible is null ? null
            : new([.. _preemptible.Take(PreemptionPoints.PointsMax)], _preemptible.Count > PreemptionPoints.PointsMax, _choices.Rivals),

        // Any interruption or order in the failing test may be the deciding one, so a debugger stops before that test.
        Step = _beginnings.Find(one => _run.IsParallel || one.Test == (result.Test ?? one.Test)).Step is > 0 and var step
            ? step - 1 : result.Step,
        Usage = result.Usage | (_usesThreads ? TestUsage.Threads : TestUsage.None),
        Explanation = [.. Explain(result), .. result.Explanation],
        Timeline = _log?.Timeline.ToList() ?? [],
    };

    // Without an interruption, a test can only have been too early, unless a fault or a value of its seed has failed it.
    private List<string> Explain(TestRunResult result)
    {
        const TestChoice Values = TestChoice.Randomness | TestChoice.HashOrder | TestChoice.TimeZone | TestChoice.Culture;
        bool mayBeEarly = result.Verdict == TestVerdict.Failed && _occurred is [] && _run.Faults is [] && _run.IsQuiet(Values);
        return (mayBeEarly ? _log?.Pending.Explain(result.ExceptionType) : _log?.Explain()) ?? [];
    }

    private void Mark(TestMethod test, ThreadEventKind kind)
    {
        if (_log is not null && ThreadControl.Self?.Strand is { } strand)
        {
            _log.Timeline.Add(strand, kind, test.Name, test.Name, _process.Machine.Clock.WallTime.UtcTicks);
        }
    }

    private void BeginTest(TestMethod test)
    {
        _draw ??= _given is null && _run.Seed != TestRun.QuietSeed ? new InterruptionDraw(_run.Seed) : null;
        _draw?.BeginTest();
        _beginnings.Add((test.Name, World.Scheduler.Steps));
        if (_beginnings.Count > 1)
        {
            return;
        }

        _choices.Explore();

        // The run has started a second before the boundary. Fixtures have seen the wall clock, so it never moves back.
        Machine machine = _process.Machine;
        if (World.Options.Start + TestEnvironment.Of(_run).UntilBeginning - machine.Clock.WallTime is { Ticks: > 0 } early)
        {
            machine.Clock.Jump(machine, early);
        }
    }

    private TimeSpan? Decide(Strand strand, ThreadCall? call)
    {
        strand.Advance();
        return _draw is not null ? _draw.Next(call, HasRivals()) : GivenAt(strand.Point)?.Stall;
    }

    private Interruption? GivenAt(long point) => _given is { Count: > 0 } ? _given.GetValueOrDefault(point) : null;

    // If a preemption has just chosen this thread, a second one here adds nothing: the first could have chosen any other thread.
    private void ListBeginningOfStep(long point)
    {
        if (_session.IsInTest && _choices is { HasReadyWork: true, IsStepChosen: false })
        {
            List(point);
        }
    }

    private void List(long point)
    {
        if (_preemptible is { Count: <= PreemptionPoints.PointsMax })
        {
            _preemptible.Add(point);
        }
    }

    // A timer that is due when this step ends, such as one with a due time of 0, makes its callback ready before the next pick.
    private bool MayBePreempted() => HasRivals() || World.Scheduler.HasEventWithin(ThreadControl.StepTicks);

    // This step may have ended the wait of a blocked thread, which the simulator notices only after the step.
    private bool HasRivals()
    {
        bool hasRivals = _choices.HasReadyWork;
        for (int i = 0; !hasRivals && i < _process.Waiting.Count; i++)
        {
            hasRivals = _process.Waiting[i].Strand is { HasAccessed: true } or { IsCreatedInTest: true };
        }

        return hasRivals;
    }

    private void Access(Strand strand, ThreadCall call, object? subject)
    {
        if (strand != _lastAccessor)
        {
            _usesThreads |= _lastAccessor is not null;
            (_lastAccessor, strand.HasAccessed) = (strand, true);
            _behavior = StableHash.Combine(_behavior, (ulong)strand.Point);
        }

        _log?.OnAccess(strand, call, subject);
    }
}
