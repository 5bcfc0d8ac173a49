using System.Diagnostics;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Guest.Stops;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Guest.Session.Schedules;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Hooks;

// The calls arrive on the threads of the program. They must not hash its objects, because the program could see that.

namespace SimGraph.Hosting.Suites.Guest.Session.Observations;

/// <summary>Watches what the tests of a run use and leak, and adds that to the result.</summary>
internal sealed class TestObserver : IProcessObserver
{
    private const int GraceMilliseconds = 1000;
    private const int ResumeMilliseconds = 100;

    private readonly TestSession _session;
    private readonly TestSchedule _schedule;
    private readonly TouchedStaticFields _fields = new();
    private readonly FailedTasks _failures;
    private readonly ServerExceptions _serverExceptions;
    private readonly TestRemains _leaks;
    private readonly Func<bool> _hasFaults;

    // Flows into the work that a class constructor starts, which belongs to a singleton and not to the test that happens to trigger it.
    private readonly AsyncLocal<object?> _singleton = new();
    private readonly List<HostedThread> _applications = [];
    private TouchedStaticFields? _fieldsAfterEnd;
    private (TestRunResult? Leak, bool IsKnown) _afterGrace;
    private TestUsage _usage;
    private bool _hasBegun;

    public TestObserver(TestSession session, TestSchedule schedule, ThreadControl threads, Func<bool> hasFaults)
    {
        (_session, _schedule, _hasFaults) = (session, schedule, hasFaults);
        session.Starting += _ => AppDomain.CurrentDomain.FirstChanceException += (_, raised) => Outside!.OnThrown(raised.Exception);
        var own = new OwnCode(session.Process.Command.Program, session.Process.Assemblies);
        _failures = new FailedTasks(own);
        _serverExceptions = new ServerExceptions(session, own);
        _leaks = new TestRemains(session, threads, own, _singleton);
        if (session.Run is { Tests: [_], Target: null, IsSearch: false })
        {
            Stops = new StopWatcher(session.Process, own, _singleton, session);
        }

        Outside = new OutsideCalls(port => session.Process.Shared.PublishedPorts(session.Process.Machine, port) is not null, Stops);
        Hangs = new TestHangs(session.Process);
        Stops?.Review.Waiting += Hangs.Restart;
        session.Began += _ =>
        {
            _hasBegun = true;
            _serverExceptions.OnTestBegan();
            Hangs.Restart();
        };
        session.Finished += () =>
        {
            if (_hasBegun)
            {
                Hangs.Restart();
                _fieldsAfterEnd = new TouchedStaticFields();
                threads.Wait(static () => false, GraceMilliseconds - ResumeMilliseconds, "the work of the tests to end");
                _leaks.NoteReadyMethods();
                threads.Wait(static () => false, ResumeMilliseconds, "the work of the tests to end");
                _leaks.Collect();
                AwaitStoppedWork();
            }
        };
        session.Process.Descriptors.Added += number => OnCreated(number);
        session.Contribute(Complete);
    }

    /// <summary>Raised for the calls before <see cref="ThreadCall.NameMethod"/>, except plain switch points.</summary>
    public event Action<ThreadCall, object?>? Called;

    public Func<ThreadCall, object?, bool>? Intercept { get; set; }

    /// <summary>Receives every call before anything else does. It may block.</summary>
    public Action<ThreadCall>? Gate { get; set; }

    /// <summary>Receives the thread on which a factory runs the entry point of an application.</summary>
    public Action<HostedThread>? StartingApplication { get; set; }

    public Func<Action, bool>? HoldWork => Stops?.EarlyStopOfCaller() is { } early ? early.TryHold : null;

    public INetworkObserver Network => Outside;

    public TestSession Session => _session;

    public TestHangs Hangs { get; }

    public OutsideCalls Outside { get; }

    /// <summary>Null in a run of several tests, and in the trials of a request.</summary>
    private StopWatcher? Stops { get; }

    private bool IsWorkOfTest => _session.IsInTest && IsOutsideSingleton;

    private bool IsOutsideSingleton => ThreadControl.Self is { Initializers: 0 } && _singleton.Value is null;

    public void OnCall(HostedThread self, ThreadCall call, object? subject, int milliseconds)
    {
        if (call == ThreadCall.ReturnFromTimer)
        {
            _schedule.ReturnFromTimer(self);
            return;
        }

        Gate?.Invoke(call);
        if (_applications.Contains(self) && _singleton.Value is null)
        {
            _singleton.Value = _applications;
            Stops?.OnMain();
        }

        Stops?.OnCall(self, call, subject, milliseconds);

        // Nearly all calls are switch points.
        if (call is ThreadCall.SwitchInPackage or ThreadCall.Switch or >= ThreadCall.NameMethod)
        {
            return;
        }

        if (self.Initializers == 0)
        {
            _fields.OnCall(call, subject);
            _fieldsAfterEnd?.OnCall(call, subject);
        }

        InformSchedule(self, call, subject, milliseconds);
        Called?.Invoke(call, subject);
        switch (call)
        {
            case ThreadCall.UseClock:
                _usage |= TestUsage.Clock;
                break;
            case ThreadCall.UseRandomness:
                _usage |= TestUsage.Randomness;
                break;
            case ThreadCall.UseHashOrder:
                _usage |= TestUsage.HashOrder;
                break;
            case ThreadCall.BeginInitializer when self.Initializers == 0:
                _singleton.Value ??= self;
                break;
            case ThreadCall.EndInitializer when self.Initializers == 1 && _singleton.Value == self:
                _singleton.Value = null;
                break;
            case ThreadCall.CreateException or ThreadCall.Rethrow:
                _serverExceptions.OnThrown((Exception)subject!);
                break;
            case ThreadCall.InspectTask when subject is Task { IsFaulted: true } inspected:
                _failures.OnInspected(inspected);
                break;
            case ThreadCall.FailTask when _hasBegun && _singleton.Value is null:
                _failures.OnFailed((Task)subject!, _session.Current!.Name);
                break;

            // The constructor makes this call before the task has a status.
            case ThreadCall.Resume when subject is Task { Status: TaskStatus.Created } method:
                OnAsyncMethod(method);
                break;
            case ThreadCall.ChangeTimer:
                _leaks.OnTimer(subject!, IsWorkOfTest);
                break;
        }
    }

    public void OnThread(HostedThread thread)
    {
        Stops?.OnThread(thread);
        OnCreated(thread);
    }

    /// <summary>Records a call of <see cref="Environment.FailFast(string)"/>, such as that of a failed <c>Debug.Assert</c>.</summary>
    public void OnFailFast(string? reason, string stack) =>
        _session.Report(TestVerdict.Failed, TestFailureText.Of("Process terminated", reason, stack) with { ExceptionType = null });

    /// <param name="resource">A <see cref="HostedThread"/> that has been started, or the number of a new descriptor.</param>
    private void OnCreated(object resource)
    {
        if (IsOutsideSingleton && resource is HostedThread thread && IsStartingApplication())
        {
            _applications.RemoveAll(static application => application.HasEnded);
            _applications.Add(thread);
            StartingApplication?.Invoke(thread);
        }
        else if (IsWorkOfTest)
        {
            _leaks.OnCreated(resource);
        }
    }

    // A WebApplicationFactory runs Main on a new thread when it is first used. Like a singleton, that work does not belong to that test.
    private static bool IsStartingApplication() => Caller.Unsimulated(static () =>
        OwnCode.CallerIn(new StackTrace())?.DeclaringType?.FullName is { } caller
        && caller.StartsWith(WebHooks.MainStarter.Type, StringComparison.Ordinal));

    private static bool UsesTime(ThreadCall call, int milliseconds) => call switch
    {
        ThreadCall.UseClock or ThreadCall.ChangeTimer => true,
        ThreadCall.Sleep or ThreadCall.Join or ThreadCall.EnterLock or ThreadCall.WaitForPulse
            or ThreadCall.WaitOne or ThreadCall.WaitAny or ThreadCall.WaitAll => milliseconds > 0,
        _ => false,
    };

    private static string? ActionOf(ThreadCall call, object? subject) => call switch
    {
        ThreadCall.UseClock => ThreadTimeline.ReadsClock,
        ThreadCall.UseRandomness => ThreadTimeline.TakesRandomValue,
        ThreadCall.UseHashOrder => ThreadTimeline.UsesHashCodes,
        ThreadCall.ChangeTimer => CoreLibrary.StateOfTimer(subject!) switch
        {
            CancellationTokenSource => "schedules the cancellation of a token (CancelAfter)",
            Task => "begins a delay or a timeout",
            _ => "sets a timer",
        },
        ThreadCall.Pulse or ThreadCall.PulseAll => "signals the threads that are waiting",
        _ => null,
    };

    private void InformSchedule(HostedThread self, ThreadCall call, object? subject, int milliseconds)
    {
        if (call == ThreadCall.UseClock)
        {
            _schedule.ReachClock(self);
        }
        else if (call == ThreadCall.ChangeTimer)
        {
            _schedule.OnTimer(self);
        }
        else if (call == ThreadCall.CreateException)
        {
            _schedule.OnException(self, (Exception)subject!);
        }

        if (self.Initializers == 0 && UsesTime(call, milliseconds))
        {
            _schedule.OnUseOfTime();
        }

        if (_session.Run.IsDescribed && ActionOf(call, subject) is { } action)
        {
            _schedule.Note(self, action, call == ThreadCall.ChangeTimer ? subject : null);
        }
    }

    private void OnAsyncMethod(Task method)
    {
        if (IsWorkOfTest)
        {
            _leaks.OnAsyncMethod(method);
        }
        else if (!_hasBegun)
        {
            _failures.OnFixtureTask(method);
        }
    }

    // A violation has been judged already, and may quote an error of another service.
    private TestRunResult ExcuseInjectedError(TestRunResult result) =>
        result.Signature == _session.Process.Machine.World.Violation?.Name ? result
        : InjectedErrors.Judge(result, _session.Process.Exceptions);

    // The leaks of the test are those after its grace period, however long the work of a stopped object is awaited.
    private void AwaitStoppedWork()
    {
        // A test may fail because it has given up on a stop that hangs.
        bool isJudged = !_session.HasFailed || _session.Run.Stop is not null || Stops is { Review.HasPendingStop: true };
        if (isJudged && Stops is { Review.IsOpen: true })
        {
            _afterGrace = (Caller.Unsimulated(FindLeak), true);
            Stops.Review.AwaitWork();
        }
    }

    private TestRunResult? FindLeak() => _leaks.Judge(new TestRunResult(), _fieldsAfterEnd?.Written() ?? []);

    private TestRunResult? JudgeStops(TestRunResult result, bool isStuck) =>
        Stops is null ? null : StopResults.AsLeak(Stops.Review, result, _session.Run.Tests[0].Name, isStuck);

    private TestRunResult JudgeLeaks(TestRunResult passed)
    {
        TestRunResult? leak = _afterGrace.IsKnown ? _afterGrace.Leak : FindLeak();
        if (JudgeStops(passed, isStuck: false) is { } late)
        {
            return late with { Stop = late.Stop! with { OtherSignatures = leak is null ? [] : [leak.Signature] } };
        }

        return leak is null ? passed : passed with
        {
            Verdict = leak.Verdict,
            Test = leak.Test,
            IsHarmless = leak.IsHarmless,
            Signature = leak.Signature,
            Message = leak.Message,
        };
    }

    private TestRunResult Complete(TestRunResult result)
    {
        if (_session.Run.Stop is not null)
        {
            TestRunResult excused = result with { Verdict = TestVerdict.Excused, ExceptionType = null };
            return JudgeStops(excused, isStuck: result.Verdict == TestVerdict.Hung) ?? excused;
        }

        // The trials of a request leave failed and unfinished work.
        if (result.Verdict == TestVerdict.Passed && _hasBegun && _session.Run.Target is null)
        {
            result = _failures.Judge(result) ?? JudgeLeaks(result);
        }

        result = _serverExceptions.Explain(result);
        result = _hasFaults() ? ExcuseInjectedError(result) : Outside.Judge(result);
        if (result.Verdict is TestVerdict.Hung or TestVerdict.Failed && Stops is { Review.HasPendingStop: true })
        {
            result = StopResults.ExplainFailure(Stops.Review, result);
        }

        return result with
        {
            HasFaults = _hasFaults(),
            StopMoments = _session.Run.Seed == TestRun.QuietSeed ? Stops?.Moments() ?? [] : [],
            BoundPorts = _session.Run.Seed == TestRun.QuietSeed ? Outside.BoundPorts() : [],
            Differences = Outside.Resources.Differences(),
            Usage = result.Usage | _usage,
            ReadFields = _fields.Read(),
            WrittenFields = _fields.Written(),
        };
    }
}
