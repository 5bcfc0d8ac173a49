using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search.Screenings;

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

    /// <summary>Sends the request, and then a copy with fresh values at some places. Returns the outcome of that copy.</summary>
    public RequestOutcome TryFreshCopy(IReadOnlyList<string> places)
    {
        IReadOnlyList<RequestMessage> partners = Plan.Partners;
        Plan = Plan with { Partners = [.. partners, RequestMessage.FreshCopyOf(Plan.Route, places)] };
        TrialResult both = TryReference(Reference.Sequence, partners.Count);
        Plan = Plan with { Partners = partners };
        return both.Second ?? both.First;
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
        bool isAffected = result.IsInjected || !Statuses.IsSuccess(result.First.Status);
        IsRateLimited = standstill is null && Repeats && isAffected && LastingRefusalIn(result, Plan.Cooldown) is not null;
        CleanUp(result);
        IsDamaged |= standstill is { IsInjected: true } || application.Status.HasHostStopped;
        return (result, standstill);
    }

    // A limiter may use any status, even 200. But it refuses a request before that tries to write.
    private bool IsRefusal(int status, IEnumerable<ObservedCall> calls, bool isCopy)
    {
        bool lacksWrites =
            isCopy && References is [{ First: var usual }, ..] && usual.CallsOf(CallOwners.Request).Any(TableNames.WritesTable);
        return status == Statuses.TooManyRequests || ((lacksWrites || !Statuses.IsSuccess(status)) && !calls.Any(TableNames.WritesTable));
    }

    // An application may also refuse a request because of its rows, as for a second reminder. Only a limiter still refuses the request
    // when they have been restored. A failed call explains any refusal but 429.
    private int? LastingRefusalIn(TrialResult result, TimeSpan cooldown)
    {
        bool hasFault = result is { IsInjected: true, Trial.Kind: not OverlapTrial };
        IEnumerable<(int Status, ObservedCall[] Calls)> requests = result.First.OtherStatus is { } other
            ? [(other, [.. result.First.CallsOf(CallOwners.Other)]), (result.First.Status, [.. result.First.CallsOf(CallOwners.Request)])]
            : result.Outcomes().Select(OfRequest);
        bool canRepeat = !Plan.IsDirect && !Plan.IsStart && !result.Outcomes().Any(static one => one.IsFatal);
        IEnumerable<int?> suspects =
            from one in requests
            where canRepeat && IsRefusal(one.Status, one.Calls, isCopy: result.Trial.Partner is null)
            where one.Status == Statuses.TooManyRequests || (!hasFault && (one.Calls is [] || !EndsAllSequences(one.Status, one.Calls)))
            select (int?)one.Status;
        return suspects.FirstOrDefault() is { } refusal && IsRefusedWithRestoredRows(refusal, cooldown) ? refusal : null;

        static (int Status, ObservedCall[] Calls) OfRequest(RequestOutcome outcome) =>
            (outcome.Status, [.. outcome.Calls.Where(static call => call.Owner != CallOwners.Background)]);

        bool EndsAllSequences(int status, ObservedCall[] calls) => References
            .Where(one => one.Trial.Partner == result.Trial.Partner && one.Second is not null)
            .GroupBy(static one => one.Trial.Kind, static one => OfRequest(one.Second!))
            .Any(order => order.All(second => second.Status == status && second.Calls.Length == calls.Length));
    }

    // Virtual time cannot be turned back, so the trials wait for a rate limiter only after a refusal has proved to last.
    private TrialResult Execute(RequestTrial trial)
    {
        TrialResult result = application.Execute(trial, Plan);
        while (_untriedCooldowns.Count > 0 && LastingRefusalIn(result, TimeSpan.Zero) is { } status)
        {
            TimeSpan cooldown = _untriedCooldowns.Dequeue();
            if (!IsRefusedWithRestoredRows(status, cooldown) && application.RestoreRows())
            {
                Plan = Plan with { Cooldown = cooldown };
                result = application.Execute(trial, Plan);
            }
        }

        return result;
    }

    /// <summary>Restores the rows, waits, and sends the request once. That uses up a permit of a limiter.</summary>
    private bool IsRefusedWithRestoredRows(int status, TimeSpan cooldown) =>
        application.RestoreRows() && application.Execute(new(Reference.Once), Plan with { Cooldown = cooldown }).First is var again
        && again.Status == status && IsRefusal(status, again.CallsOf(CallOwners.Request), isCopy: true);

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
