using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Search.Jobs;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Requests.Search.Screenings;

/// <summary>Executes the references and trials of a screening one after the other, and restores the rows after each.</summary>
internal sealed class RestoredTrials(IApplication application, RequestPlan plan)
{
    // An ended host keeps its memory and its idle connections.
    private const int HostsMax = 18;

    private readonly Queue<TimeSpan> _untriedCooldowns = new(RateLimits.Cooldowns.Where(time => time > plan.Cooldown));

    /// <summary>The plan of the job, with the references so far and with the <see cref="FreshCopy"/>.</summary>
    public RequestPlan Plan { get; private set; } = plan;

    public IReadOnlyList<TrialResult> References => Plan.References;

    /// <summary>See <see cref="ScreenReport.FreshCopy"/>.</summary>
    public RequestMessage? FreshCopy { get; private set; }

    /// <summary>Whether the process can take no further trial.</summary>
    public bool IsDamaged { get; private set; }

    /// <summary>Whether a rate limiter has refused a request of the latest <see cref="TryWithWorkers"/>, and no cooldown helps.</summary>
    public bool IsRateLimited { get; private set; }

    public bool Repeats => References.All(usual => usual.Trial.Partner is not null || usual.First.Status == References[0].First.Status);

    /// <summary>Makes executions references.</summary>
    public void Keep(params TrialResult[] results) => Plan = Plan with { References = [.. References, .. results] };

    public void AddReferences(TrialKind[] kinds, int? partner)
    {
        foreach (TrialKind kind in kinds.TakeWhile(_ => !IsDamaged))
        {
            Keep(TryReference(kind, partner));
        }
    }

    public void RepeatLastReference()
    {
        RequestTrial last = References[^1].Trial;
        Plan = Plan with { References = [.. References.SkipLast(1)] };
        Keep(Try(last));
    }

    public void AddFreshCopy(IReadOnlyList<string> places)
    {
        FreshCopy = RequestMessage.FreshCopyOf(Plan.Route, places);
        Plan = Plan with { Partners = [.. Plan.Partners, FreshCopy] };
    }

    public TrialResult TryReference(TrialKind kind, int? partner) => Try(new RequestTrial(kind) { Partner = partner });

    /// <summary>See <see cref="IApplication.ExecuteFreshCopy"/>.</summary>
    public RequestOutcome TryFreshCopy(IReadOnlyList<string> places)
    {
        RequestOutcome both = application.ExecuteFreshCopy(places);
        CleanUp(new TrialResult(new(Reference.Sequence), both));
        return both;
    }

    public TrialResult Try(RequestTrial trial)
    {
        TrialResult result = Execute(trial);
        CleanUp(result);
        return result;
    }

    /// <summary>Like <see cref="Try"/>, and also checks that the workers still work.</summary>
    public (TrialResult Result, TrialResult? Standstill) TryWithWorkers(RequestTrial trial)
    {
        TrialResult result = Execute(trial);
        TrialResult? standstill = application.FindStandstill(result);
        IsRateLimited = standstill is null && RefusalIn(result) is { } refusal && GetsStatusWithRestoredRows(refusal, Plan.Cooldown);
        CleanUp(result);
        IsDamaged |= standstill is { IsInjected: true } || application.Status.HasHostStopped;
        return (result, standstill);
    }

    /// <summary>Returns the status with which a rate limiter may have refused one of the requests; null if there is none.</summary>
    private int? RefusalIn(TrialResult result)
    {
        if (Plan.IsDirect || result.Outcomes().Any(static one => one.IsFatal))
        {
            return null;
        }

        if (result.Outcomes().Any(static one => one.Status == Statuses.TooManyRequests || one.OtherStatus == Statuses.TooManyRequests))
        {
            return Statuses.TooManyRequests;
        }

        // A limiter may use any status. The other request of an overlap gets no fault, so it has few other reasons to fail before a call.
        return result.First.OtherStatus is { } other && !Statuses.IsSuccess(other) && result.First.CallsOf(CallOwners.Other) is []
            ? other
            : null;
    }

    // An application may also refuse a request because of its rows, as for a second reminder. Only a limiter still refuses the
    // request when they have been restored. Time cannot be taken back, so none passes before that is known.
    private TrialResult Execute(RequestTrial trial)
    {
        TrialResult result = application.Execute(trial, Plan);
        while (_untriedCooldowns.Count > 0 && RefusalIn(result) is { } refusal && GetsStatusWithRestoredRows(refusal, TimeSpan.Zero))
        {
            TimeSpan cooldown = _untriedCooldowns.Dequeue();
            if (!GetsStatusWithRestoredRows(refusal, cooldown) && application.RestoreRows())
            {
                Plan = Plan with { Cooldown = cooldown };
                result = application.Execute(trial, Plan);
            }
        }

        return result;
    }

    /// <summary>Restores the rows, waits, and sends the request once. That uses up a permit of a limiter.</summary>
    private bool GetsStatusWithRestoredRows(int status, TimeSpan cooldown) =>
        application.RestoreRows() && application.Execute(new(Reference.Once), Plan with { Cooldown = cooldown }).First.Status == status;

    /// <summary>Restores the rows, unless the trial has damaged the process.</summary>
    private void CleanUp(TrialResult result)
    {
        bool hasRetryFailed = result.Second is { } retry && !Statuses.IsSuccess(retry.Status);
        bool hasLeftNoRows = Repeats && result is { IsInjected: true, Trial.IsSwap: false, First.Rows: [] };

        // A lock of a crashed host may remain in a cache.
        bool staysBroken = hasRetryFailed && (hasLeftNoRows || result.Trial.Kind.ReplacesHost);
        bool isFatal = result.Outcomes().Any(static outcome => outcome.IsFatal);
        bool isWorn = application.Status is { HasNewHostFailed: true } or { NewHosts: >= HostsMax };
        IsDamaged = isFatal || staysBroken || isWorn || !application.RestoreRows();
    }
}
