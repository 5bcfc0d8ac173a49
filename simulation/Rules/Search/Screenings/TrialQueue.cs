using SimGraph.Rules.Planning;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search.Screenings;

// Within one run, the trials that leave the process as it was come first. Those that seek other states follow, then those with new
// hosts, and last those that let time pass, which cannot be undone. A trial of a later pass stays in the queue, and is
// reported as remaining.

/// <summary>The trials of one screening: those that wait, and those that have their results.</summary>
internal sealed class TrialQueue(ScreenJob job)
{
    private readonly List<PlannedTrial> _waiting = [];
    private readonly List<RequestTrial> _failed = [.. job.Failed];

    private enum Stage
    {
        Requests,
        OtherStates,
        FaultsOfWorkers,
        Replicas,
        Restarts,
        PassingTime,
    }

    public IReadOnlyList<PlannedTrial> Waiting => _waiting;

    public List<TrialResult> Results { get; } = [];

    /// <summary>See <see cref="ScreenReport.NeedOwnRuns"/>.</summary>
    public List<RequestTrial> NeedOwnRuns { get; } = [];

    /// <summary>See <see cref="ScreenReport.Cleared"/>.</summary>
    public IReadOnlyList<EarlierTrial> Cleared { get; private set; } = [];

    /// <summary>The trial to execute; null if the pass has none left.</summary>
    public RequestTrial? Next => _waiting.Find(IsDue)?.Trial;

    /// <summary>All trials of this screening and of earlier ones.</summary>
    public IEnumerable<RequestTrial> Known =>
    [
        .. job.Skipped, .. Cleared.Select(static one => one.Trial), .. NeedOwnRuns,
        .. _waiting.Select(static one => one.Trial), .. Results.Select(static one => one.Trial),
    ];

    public bool IsDue(PlannedTrial planned) => planned.PassAfter(_failed) <= job.Pass;

    public void Add(PlannedTrial planned) =>
        _waiting.Insert(_waiting.FindLastIndex(earlier => StageOf(earlier.Trial) <= StageOf(planned.Trial)) + 1, planned);

    public void Remove(RequestTrial trial) => _waiting.RemoveAll(planned => planned.Trial == trial);

    public void Skip(IReadOnlyList<EarlierTrial> cleared)
    {
        Cleared = cleared;
        _waiting.RemoveAll(planned => cleared.Any(one => one.Trial == planned.Trial));
    }

    /// <summary>Removes the trials that are due, and returns them.</summary>
    public RequestTrial[] TakeDue()
    {
        RequestTrial[] due = [.. _waiting.Where(IsDue).Select(static one => one.Trial)];
        _waiting.RemoveAll(IsDue);
        return due;
    }

    /// <summary>Leaves the trials that would probably show the same error to the last pass.</summary>
    public void PostponeRepetitionsOf(RequestTrial failed) => _failed.Add(failed);

    private static Stage StageOf(RequestTrial trial) => trial switch
    {
        { SeeksState: true, State.Kind: StateKind.Later } => Stage.PassingTime,
        { Kind.ReplacesHost: true } => Stage.Restarts,
        { UsesReplica: true } => Stage.Replicas,
        { SeeksState: true } => Stage.OtherStates,
        { IsShared: true } => Stage.FaultsOfWorkers,
        _ => Stage.Requests,
    };
}
