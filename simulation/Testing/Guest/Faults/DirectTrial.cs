using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Planning;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Hosting.Testing.Guest.Calls;

namespace SimGraph.Hosting.Testing.Guest.Faults;

/// <summary>The single execution of a request that cannot be copied. It begins when it is created.</summary>
internal sealed class DirectTrial
{
    private readonly RequestRun _run;
    private readonly RequestTrial _trial;
    private readonly ArmedFault? _fault;
    private readonly long _step;

    public DirectTrial(RequestRun run)
    {
        (_run, _trial) = (run, run.Plan.Trial ?? new RequestTrial(Reference.Once));
        run.Rows.Mark();
        run.Calls.Begin();
        _fault = run.Arm(_trial);
        _step = run.World.Scheduler.Steps;
    }

    /// <summary>Reports the outcome, and ends the run. It does not return.</summary>
    public void End(bool hasFailed, RequestError? error)
    {
        _run.Calls.Disarm();
        new BackgroundWork(_run).AwaitQuiet();
        RequestOutcome outcome = _run.Observe(hasFailed ? RequestOutcome.Threw : RequestOutcome.Returned, _step);
        var result = new TrialResult(_trial, outcome with { Errors = error is null ? [] : [error] })
        {
            IsInjected = _fault is { IsInjected: true },
        };
        if (_run.Plan.Trial is null)
        {
            _run.References.Add(result);
            _run.Remaining.AddRange(TrialList.OfDirectCall(outcome).Where(trial => !_run.Plan.Skipped.Contains(trial)));
        }
        else
        {
            _run.Trials.Add(result);
        }

        _run.Session.Abandon();
    }
}
