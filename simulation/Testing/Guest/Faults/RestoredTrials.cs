using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Testing.Guest.Faults;

/// <summary>Executes the trials of a screening one after the other, and restores the rows after each.</summary>
internal sealed class RestoredTrials(RequestRun run, CopyTrials trials, RequestCopies copies)
{
    // An ended host keeps its memory and its idle connections.
    private const int HostsMax = 18;

    // A timestamp with whole seconds must differ between two references.
    private static readonly TimeSpan ReferencePause = TimeSpan.FromSeconds(1);

    /// <summary>Whether the process can take no further trial.</summary>
    public bool IsDamaged { get; set; }

    /// <summary>The times to live of the keys that the first execution has written.</summary>
    public IReadOnlyList<TimeSpan> Lifetimes { get; private set; } = [];

    public bool Repeats => run.References.TrueForAll(usual =>
        usual.Trial.Partner is not null || usual.First.Status == run.References[0].First.Status);

    public void AddReferences(TrialKind[] kinds, int? partner)
    {
        foreach (TrialKind kind in kinds.TakeWhile(_ => !IsDamaged))
        {
            run.References.Add(TryReference(kind, partner));
        }
    }

    public TrialResult TryReference(TrialKind kind, int? partner)
    {
        run.Sleep(ReferencePause);
        return Try(new RequestTrial(kind) { Partner = partner });
    }

    /// <summary>Sends the request, and then a copy with fresh values at some places. Returns the outcome of that copy.</summary>
    public RequestOutcome TryFreshCopy(IReadOnlyList<string> places)
    {
        var sequence = new RequestTrial(Reference.Sequence);
        run.Calls.Begin();
        copies.SendCopy([], 0);
        int earlierCalls = run.Calls.Count;
        RequestOutcome both = copies.Observe(sequence, copies.SendCopy(places, number: 1), otherStatus: null, step: 0, earlierCalls);
        CleanUp(new TrialResult(sequence, both));
        return both;
    }

    public TrialResult Try(RequestTrial trial)
    {
        TrialResult result = trials.Execute(trial);
        Lifetimes = run.References is [] ? run.Rows.Lifetimes() : Lifetimes;
        CleanUp(result);
        return result;
    }

    /// <summary>Restores the rows, unless the trial has damaged the process.</summary>
    public void CleanUp(TrialResult result)
    {
        bool staysBroken = Repeats && !result.Trial.IsSwap
            && result is { IsInjected: true, First.Rows: [], Second: { } again } && !Statuses.IsSuccess(again.Status);

        // A lock of a crashed host may remain in a cache.
        staysBroken |= result.Trial.Kind.ReplacesHost && result.Second is { } retry && !Statuses.IsSuccess(retry.Status);
        bool isWorn = copies.Hosts.HasFailed || copies.Hosts.Starts >= HostsMax;
        IsDamaged = result.First.IsFatal || result.Second is { IsFatal: true } || staysBroken || isWorn || !run.Rows.Restore();
        if (!IsDamaged && run.Calls.IsBusy)
        {
            copies.Background.AwaitQuiet();
        }
    }
}
