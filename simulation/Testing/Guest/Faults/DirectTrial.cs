using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Planning;
using SimGraph.Hosting.Requests.Search.Jobs;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Hosting.Testing.Guest.Calls;

namespace SimGraph.Hosting.Testing.Guest.Faults;

/// <summary>The single execution of a request that cannot be copied. It begins when it is created.</summary>
internal sealed class DirectTrial
{
    private readonly ObservedProcess _process;
    private readonly HeldRequest _held;
    private readonly RequestTrial _trial;
    private readonly ArmedFault? _fault;
    private readonly long _step;

    public DirectTrial(ObservedProcess process, HeldRequest held)
    {
        (_process, _held, _trial) = (process, held, held.Confirmation?.Trial ?? new RequestTrial(Reference.Once));
        process.Rows.Mark();
        process.Calls.Begin();
        _fault = held.Arm(_trial);
        _step = process.World.Scheduler.Steps;
    }

    /// <summary>Returns the report of a screening that has had at most this execution, so that each trial needs its own run.</summary>
    public static ScreenReport ReportOf(HeldRequest held) => held.Result is { } once
        ? new() { Gaps = held.Gaps.All, References = [once], NeedOwnRuns = TrialList.OfDirectCall(once.First) }
        : new() { Gaps = held.Gaps.All };

    /// <summary>Reports the outcome, and ends the run. It does not return.</summary>
    public void End(bool hasFailed, RequestError? error)
    {
        _process.Calls.Disarm();
        _held.Background.AwaitQuiet();
        RequestOutcome outcome = _held.Observe(hasFailed ? RequestOutcome.Threw : RequestOutcome.Returned, _step);
        _held.Result = new TrialResult(_trial, outcome with { Errors = error is null ? [] : [error] })
        {
            IsInjected = _fault is { IsInjected: true },
        };
        _process.Session.Abandon();
    }
}
