using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Screenings;
using SimGraph.Rules.Trials;

namespace SimGraph.Hosting.Suites.Guest.Faults;

// A direct request is a method that the test calls, and that cannot be copied. The test's own call is the only execution of the run, so
// its fault is armed when that call begins. The job runs when the call has ended, and asks for the outcome.

/// <summary>
/// An application in the simulator whose request is direct. Create it on a thread of the program, when that request begins.
/// </summary>
internal sealed class DirectApplication : IApplication
{
    private readonly ObservedProcess _process;
    private readonly HeldRequest _held;
    private readonly RequestTrial _trial;
    private readonly ArmedFault? _fault;
    private readonly long _step;
    private TrialResult? _result;

    public DirectApplication(ObservedProcess process, HeldRequest held)
    {
        (_process, _held, _trial) = (process, held, held.Confirmation?.Trial ?? new RequestTrial(Reference.Once));
        process.Rows.Mark();
        process.Calls.Begin();
        _fault = held.Arm(_trial);
        _step = process.World.Scheduler.Steps;
    }

    public RequestMessage? Request => null;

    public ApplicationStatus Status => new() { Steps = _process.World.Scheduler.Steps };

    public GapLog Gaps => _held.Gaps;

    public IdleHost Idle => new(TimeSpan.Zero);

    /// <summary>Call it when the request has ended. It executes the job and ends the run, so it does not return.</summary>
    public void End(bool hasFailed, RequestError? error)
    {
        _process.Calls.Disarm();
        _held.Background.AwaitQuiet();
        RequestOutcome outcome = _held.Observe(hasFailed ? RequestOutcome.Threw : RequestOutcome.Returned, _step);
        _result = new TrialResult(_trial, outcome with { Errors = error is null ? [] : [error] })
        {
            IsInjected = _fault is { IsInjected: true },
        };
        _held.Execute(this);
        _process.Session.Abandon();
    }

    public bool Supports(RequestTrial trial) => trial.Kind is CallFailureTrial;

    public bool Enter(TrialState? state) => state is null;

    public TrialResult Execute(RequestTrial trial, RequestPlan plan) =>
        _result?.Trial == trial ? _result : throw new InvalidOperationException("A direct request has only one execution in a run.");

    public TrialResult? Confirm(ConfirmJob job) => Execute(job.Trial, job.Plan);

    public TrialResult? FindStandstill(TrialResult latest) => null;

    public StateHints ReadHints() => new();

    public bool RestoreRows() => false;

    public bool DropCreatedTables() => false;
}
