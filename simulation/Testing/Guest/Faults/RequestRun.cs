using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Routes;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Hosting.Testing.Guest.Calls;
using SimGraph.Hosting.Testing.Guest.Hosts;
using SimGraph.Hosting.Testing.Guest.Rows;
using SimGraph.Hosting.Testing.Guest.Session;
using SimGraph.Hosting.Testing.Model;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Testing.Guest.Faults;

/// <summary>The state that the parts of a run with a <see cref="RequestPlan"/> share, from which it builds the report.</summary>
internal sealed class RequestRun
{
    public const int StackBytes = 4 * 1024 * 1024;

    private readonly List<(int Owner, ObservedRequest Request)> _listed = [];
    private readonly FakeCalls _fakes;
    private (bool IsKnown, string? Name) _skipped;
    private int _nextOwner = CallOwners.FirstListed;
    private TestMethod? _test;
    private int? _partner;
    private (ArmedFault? Fault, long Step) _armed;
    private (int Web, int Direct, int Handler) _counts;

    private RequestRun(TestSession session, CallInjector faults, Func<Machine, IReadOnlyDictionary<string, string>> variablesOf)
    {
        Session = session;
        Calls = new CallWatch(session.Process, faults);
        Rows = new CommittedRows(session.Process, Calls, variablesOf);
        SharedContexts = new SharedContexts(Calls);
        _fakes = new FakeCalls(Calls);
        Code = new ApplicationCode(session.Process);
        Hosts = new ApplicationHosts(Calls, Code.IsOfApplication);
        Statics = new StaticState(Calls, Code.IsOfApplication);
        Resources = new HeldResources(Calls);
        Errors = new RequestErrors(session.Process, Calls.Owner, Code);
        session.Began += test => (_test, _counts) = (test, test == _test ? _counts : default);
    }

    public TestSession Session { get; }

    public RequestPlan Plan => FreshCopy is null
        ? Session.Run.Requests!
        : field ??= Session.Run.Requests! with { Partners = [.. Session.Run.Requests.Partners, FreshCopy] };

    /// <summary>See <see cref="RequestReport.FreshCopy"/>. It is set at most once.</summary>
    public RequestMessage? FreshCopy { get; set; }

    /// <summary>The calls of the requests that have preceded the target.</summary>
    public IReadOnlyList<ObservedCall> EarlierCalls { get; set; } = [];

    public CallWatch Calls { get; }

    public CommittedRows Rows { get; }

    public SharedContexts SharedContexts { get; }

    /// <summary>See <see cref="RequestOutcome.SkipsPipeline"/>.</summary>
    public bool SkipsPipeline { get; set; }

    public ApplicationCode Code { get; }

    public ApplicationHosts Hosts { get; }

    public StaticState Statics { get; }

    public HeldResources Resources { get; }

    /// <summary>Why trials with a new host or of a cache are missing.</summary>
    public CoverageGap? HostGap { get; set; }

    /// <summary>Replaces the gaps of rows and calls while a new host may destroy the database.</summary>
    public IReadOnlyList<CoverageGap>? FrozenGaps { get; set; }

    /// <summary>The limits that have left trials out.</summary>
    public List<CoverageGap> Gaps { get; } = [];

    public RequestErrors Errors { get; }

    public IdleServers Servers => field ??= new(this);

    public World World => Session.Process.Machine.World;

    public List<Route> Routes { get; } = [];

    public List<TrialResult> References { get; } = [];

    public List<TrialResult> Trials { get; } = [];

    public List<RequestTrial> Remaining { get; } = [];

    public HostSurvey? Survey { get; set; }

    public IReadOnlyList<IdleChange> IdleChanges { get; set; } = [];

    /// <summary>See <see cref="RequestOutcome.Polls"/>.</summary>
    public IReadOnlyList<string> Polls { get; set; } = [];

    public CoverageGap? Obstacle { get; set; }

    public TimeSpan Settling { get => field == TimeSpan.Zero ? Plan.Settling : field; set; }

    public bool HasTestContinued { get; set; }

    /// <summary>Receives each <c>DbConnection</c> before the application opens it.</summary>
    public Action<object>? Opening { get; set; }

    /// <summary>Call before the process of the tests starts.</summary>
    public static RequestRun Attach(
        TestSession session, RequestPlan plan, CallInjector faults, Func<Machine, IReadOnlyDictionary<string, string>> variablesOf)
    {
        // The first use of the kinds formats their names, which must not happen in a thread of the program.
        _ = TrialKinds.All;
        var run = new RequestRun(session, faults, variablesOf);
        run.Hosts.Watch();
        session.Starting += new WebRequests(run).Watch;
        bool hasTestCode = session.Engine is null;
        if (hasTestCode && plan is { Target: null } or { IsDirect: true, IsHandler: false })
        {
            new DirectRequests(run).Watch();
        }

        HandlerRequests? handlers = hasTestCode && plan is { Target: null } or { SeesHandlers: true } ? new HandlerRequests(run) : null;
        var starts = new HostStarts(run);
        session.Observer.Intercept = (call, subject) => call switch
        {
            ThreadCall.SaveContext => run.SharedContexts.OnSave(subject!),
            ThreadCall.BeginHost or ThreadCall.EndHost => starts.OnCall(call, subject),
            ThreadCall.StopServer => run.Hosts.OnCall(call, subject),
            ThreadCall.OpenConnection => run.OnOpening(subject!),
            ThreadCall.ChooseHashCost => !hasTestCode,
            ThreadCall.CallFake => run._fakes.Note(subject!),
            ThreadCall.UseMemoryStore or ThreadCall.ExpectTransaction => run.Calls.Memory.OnCall(call, subject),
            _ => handlers?.OnCall(call, subject) == true,
        };

        session.Contribute(run.AddUnfinishedTrial);
        session.Contribute(result => result with { Requests = run.Report() });
        return run;
    }

    /// <summary>The request that has ended last, with the owner of its calls.</summary>
    public (int Owner, ObservedRequest? Request) Latest => _listed.LastOrDefault();

    /// <summary>Whether the target has arrived, and waits for its trials.</summary>
    public bool IsHolding { get; set; }

    public int NewOwner() => _nextOwner++;

    /// <summary>Numbers a request of the current test.</summary>
    public ObservedRequest Begin(Route route, bool isDirect) =>
        new(isDirect ? _counts.Direct++ : _counts.Web++, route) { Test = _test!.Name, IsDirect = isDirect };

    public ObservedRequest BeginHandler(Route route) => new(_counts.Handler++, route) { Test = _test!.Name, IsHandler = true };

    public bool IsTarget(ObservedRequest request) =>
        !Plan.IsStart && request.Number == Plan.Target && request.Test == Session.Run.Tests[^1].Name
        && request.IsHandler == Plan.IsHandler && (request.IsHandler || request.IsDirect == Plan.IsDirect);

    public void List(int owner, ObservedRequest request) => _listed.Add((owner, request));

    /// <summary>Blocks the calling thread. That time does not count as a hang of the test.</summary>
    public bool Wait(Func<bool> until, TimeSpan limit)
    {
        Session.Observer.Hangs.Restart();
        if (!until())
        {
            Servers.Wait(until, limit);
        }

        Session.Observer.Hangs.Restart();
        return until();
    }

    public void Sleep(TimeSpan time) => Wait(static () => false, time);

    /// <summary>Prepares the fault of a trial. Returns null if it has none.</summary>
    public ArmedFault? Arm(RequestTrial trial)
    {
        SharedContexts.Trial++;
        _partner = trial.Partner;
        _armed.Step = World.Scheduler.Steps;

        // The trials are listed from such an execution.
        Calls.ProbesWrites = trial.Kind == Reference.Once && Plan.Trial is null;
        _armed.Fault = trial.Kind.Fault is { } fault
            ? Calls.Arm(trial.Owner, trial.Call, trial.Occurrence, fault, trial.Kind.FaultDuration)
            : null;
        _armed.Fault?.Injected = trial.Part == CallPart.Request ? null : call => call.MoveFault(trial.Part);
        return _armed.Fault;
    }

    /// <summary>Reads the state since the beginning of a trial.</summary>
    public RequestOutcome Observe(int status, long step)
    {
        IReadOnlyList<ObservedCall> calls = Calls.Calls;
        var outcome = new RequestOutcome(status)
        {
            Step = step,
            FakedGuard = _fakes.Guard,
            SkippedTransaction = _fakes.Guard is null ? FindSkippedTransaction() : null,
            Fake = _fakes.Latest,
            SkipsPipeline = SkipsPipeline,
            Polls = Polls,
            Tokens = Calls.Tokens(),
            Calls = calls,
            Effects = [.. Caller.Unsimulated(() => CallWatch.EffectsOf([.. calls]))],
            Rows = Rows.Changes(),
            ClockTicks = Session.Process.Machine.Clock.WallTime.UtcTicks,
        };
        return Caller.Unsimulated(() => IdleChange.Remove(IdleChanges, CacheFills.Remove(outcome, IsQuery)));

        bool IsQuery(int owner) =>
            owner == CallOwners.Other && _partner is { } index ? Plan.Partners[index].Method is "GET" or "HEAD" : Plan.IsQuery;
    }

    private bool OnOpening(object connection)
    {
        Opening?.Invoke(connection);
        if (Plan is not { Target: not null, IsDirect: false })
        {
            return false;
        }

        Calls.Origins.OnOpening();
        return Resources.OnOpening(connection);
    }

    // Only the references need it.
    private string? FindSkippedTransaction()
    {
        if (!_skipped.IsKnown && Plan.Trial is null && (Plan.IsHandler || Plan.IsDirect))
        {
            _skipped = (true, Caller.Unsimulated(() => SkippedTransactions.Find(Session.Process.Command.Program, SkipsPipeline)));
        }

        return _skipped.Name;
    }

    // The trial of the plan has hung the test or crashed the process.
    private TestRunResult AddUnfinishedTrial(TestRunResult result)
    {
        bool isInjected = _armed.Fault is { } fault && (fault.IsInjected || Plan.Trial?.Call is []);
        if (Plan.Trial is { StartsHost: false } trial && Trials is [] && isInjected
            && result is { Verdict: TestVerdict.Hung } or { Verdict: TestVerdict.Failed, ExceptionType: not null })
        {
            RequestOutcome outcome = result.ExceptionType is not { } type ? new(RequestOutcome.Hung)
                : new(RequestOutcome.Threw)
                    { HasHostStopped = true, Errors = [new([type], result.Signature, result.Message) { Frames = result.Frames }] };
            Trials.Add(new TrialResult(trial, outcome with { Calls = Calls.Calls, Step = _armed.Step }) { IsInjected = true });
        }

        return result;
    }

    // A request with a gap and without calls gets no trials.
    private ObservedRequest Completed(ObservedRequest request, ObservedCall[] calls, int owner) => request switch
    {
        { Gaps: not [] } => request,
        { IsDirect: true } when DirectRequests.MayBeLoop(calls) => request with { Gaps = [RequestGaps.Loop] },
        _ => request with { Calls = calls, Gaps = [.. Calls.GapsOf(owner)] },
    };

    private RequestReport Report()
    {
        ILookup<int, ObservedCall> calls = Calls.Calls.ToLookup(static call => call.Owner);
        return new RequestReport
        {
            Routes = [.. Routes.Distinct().OrderBy(static route => route.ToString(), StringComparer.Ordinal)],
            Requests =
                [.. _listed.OrderBy(static one => one.Owner).Select(one => Completed(one.Request, [.. calls[one.Owner]], one.Owner))],
            References = References,
            Trials = Trials,
            Remaining = Remaining,
            FreshCopy = FreshCopy,
            Obstacle = Obstacle,
            Settling = Settling,
            Survey = Survey,
            HasTestContinued = HasTestContinued,
            Gaps = [.. Gaps.Prepend(HostGap).OfType<CoverageGap>().Distinct(), .. FrozenGaps ?? [.. Rows.Gaps, .. Calls.Gaps]],
            IdleChanges = IdleChanges,
        };
    }
}
