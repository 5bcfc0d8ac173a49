using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Screenings;
using SimGraph.Rules.Trials;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>The request that a job holds back. It arms the fault of each execution, and reads the outcome.</summary>
/// <param name="process">Its process.</param>
/// <param name="test">The name of the test that sends it.</param>
/// <param name="job">A screening or a confirmation.</param>
internal sealed class HeldRequest(ObservedProcess process, string test, RequestJob job)
{
    private (bool IsKnown, string? Name) _skipped;
    private (ArmedFault? Fault, long Step) _armed;
    private int? _partner;

    public string Test => test;

    public RequestJob Job => job;

    public ConfirmJob? Confirmation => job as ConfirmJob;

    public bool IsScreening => job is ScreenJob;

    /// <summary>During a screening, it has the references so far. A confirmation has none.</summary>
    public RequestPlan Plan { get => field ?? job.Plan; set; }

    public GapLog Gaps => field ??= new(() => [.. process.Rows.Gaps, .. process.Calls.Gaps]);

    public BackgroundWork Background => field ??= new(process, this);

    /// <summary>See <see cref="RequestOutcome.SkipsPipeline"/>.</summary>
    public bool SkipsPipeline { get; set; }

    /// <summary>Null until its screening has begun.</summary>
    public Screening? Screening { get; private set; }

    /// <summary>The result of a job with a single execution.</summary>
    public TrialResult? Result { get; set; }

    /// <summary>Whether the test has received the response of that execution.</summary>
    public bool HasTestContinued { get; set; }

    /// <summary>The addresses to which its latest copies were sent.</summary>
    public SentUrls Urls { get; set; } = new();

    public bool Is(ObservedRequest request)
    {
        bool arrivesAlike = request.IsHandler == Plan.IsHandler && (request.IsHandler || request.IsDirect == Plan.IsDirect);
        return !Plan.IsStart && arrivesAlike && (request.Test, request.Number) == (test, Plan.Target);
    }

    /// <summary>Executes the job on copies. It blocks the calling thread of the program.</summary>
    public void Execute(RequestCopies copies)
    {
        process.Calls.Origins.KnowsLoops = false;
        Execute(new SimulatedApplication(process, this, copies));
    }

    public void Execute(IApplication application)
    {
        if (job is not ScreenJob screen)
        {
            Result = Caller.Unsimulated(() => application.Confirm(Confirmation!));
            return;
        }

        Caller.Unsimulated(() =>
        {
            Screening = new Screening(screen, application);
            Screening.Execute();
            return Screening;
        });
    }

    /// <summary>Prepares the fault of a trial. Returns null if it has none.</summary>
    public ArmedFault? Arm(RequestTrial trial)
    {
        process.SharedContexts.Trial++;
        _partner = trial.Partner;
        _armed.Step = process.World.Scheduler.Steps;

        // The trials are listed from such an execution.
        process.Calls.ProbesWrites = trial.Kind == Reference.Once && IsScreening;
        _armed.Fault = trial.Kind.Fault is { } fault
            ? process.Calls.Arm(trial.Owner, trial.Call, trial.Occurrence, fault, trial.Kind.FaultDuration)
            : null;
        _armed.Fault?.Injected = trial.Part == CallPart.Request ? null : call => call.MoveFault(trial.Part);
        return _armed.Fault;
    }

    /// <summary>Reads the state since the beginning of a trial.</summary>
    public RequestOutcome Observe(int status, long step)
    {
        IReadOnlyList<ObservedCall> calls = process.Calls.Calls;
        var outcome = new RequestOutcome(status)
        {
            Step = step,
            FakedGuard = process.Fakes.Guard,
            SkippedTransaction = process.Fakes.Guard is null ? FindSkippedTransaction() : null,
            Fake = process.Fakes.Latest,
            SkipsPipeline = SkipsPipeline,
            Polls = Background.IdleCalls,
            Tokens = process.Calls.Tokens(),
            Calls = calls,
            Effects = [.. Caller.Unsimulated(() => CallWatch.EffectsOf([.. calls]))],
            Rows = process.Rows.Changes(),
            ClockTicks = process.Hosted.Machine.Clock.WallTime.UtcTicks,
        };
        return Caller.Unsimulated(() => IdleChange.Remove(Background.Idle.Changes, CacheFills.Remove(outcome, IsQuery)));

        bool IsQuery(int owner) =>
            owner == CallOwners.Other && _partner is { } index ? Plan.Partners[index].Method is "GET" or "HEAD" : Plan.IsQuery;
    }

    /// <summary>Returns the result of a confirmation whose fault has hung the test or crashed the process; otherwise null.</summary>
    public TrialResult? UnfinishedTrialOf(TestRunResult run)
    {
        RequestTrial trial = Confirmation!.Trial;
        bool isInjected = _armed.Fault is { } fault && (fault.IsInjected || trial.Call is []);
        bool hasEndedRun = run is { Verdict: TestVerdict.Hung } or { Verdict: TestVerdict.Failed, ExceptionType: not null };
        if (!isInjected || !hasEndedRun || trial.StartsHost)
        {
            return null;
        }

        RequestError? crash = run.ExceptionType is { } type ? new([type], run.Signature, run.Message) { Frames = run.Frames } : null;
        RequestOutcome outcome = crash is not null
            ? new(RequestOutcome.Threw) { HasHostStopped = true, Errors = [crash] }
            : new(RequestOutcome.Hung);
        return new TrialResult(trial, outcome with { Calls = process.Calls.Calls, Step = _armed.Step }) { IsInjected = true };
    }

    // Only the references need it.
    private string? FindSkippedTransaction()
    {
        if (!_skipped.IsKnown && IsScreening && (Plan.IsHandler || Plan.IsDirect))
        {
            _skipped = (true, Caller.Unsimulated(() => SkippedTransactions.Find(process.Hosted.Command.Program, SkipsPipeline)));
        }

        return _skipped.Name;
    }
}
