using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Selects the faults that a story shows whatever their scores are.</summary>
internal sealed class StoryFaults
{
    /// <summary>Up to this number, all major faults are shown. A shrunk run rarely has more, and needs each of them.</summary>
    private const int AllMax = 6;
    private const int BestMax = 3;
    private const int MinorKindsMax = 2;

    private readonly RecordedRun _run;
    private readonly FailedPart _part;
    private readonly StoryItem[] _faults;
    private readonly StoryItem[] _major;
    private readonly StoryItem[] _needless;

    /// <param name="run">The failing run.</param>
    /// <param name="items">Its scored items.</param>
    /// <param name="part">The machines that have failed.</param>
    public StoryFaults(RecordedRun run, IEnumerable<StoryItem> items, FailedPart part)
    {
        (_run, _part) = (run, part);
        StoryItem[] all = [.. items.Where(static item => item.IsFault).OrderByDescending(static item => item.Score)];
        _needless = Array.FindAll(all, fault => fault.Count == 1 && run.NeedlessFaults.Contains(fault.Source.Step));
        _faults = [.. all.Except(_needless)];
        _major = Array.FindAll(_faults, static fault => !fault.IsMinor);
    }

    /// <summary>The faults without which the run has failed too.</summary>
    public IReadOnlyList<StoryItem> Needless => _needless;

    /// <summary>The first fault that the passing run omits. Omitting a minor one may only have shifted the others.</summary>
    public StoryItem? Suspect => Omitted.FirstOrDefault(fault => !fault.IsMinor || _major is []);

    private IEnumerable<StoryItem> Omitted => ItemsOf([_run.Similar?.OmittedFault ?? 0]).Take(1);

    /// <summary>Returns the faults in the order of their evidence: a passing run, a causal link, and then only the score.</summary>
    public IEnumerable<StoryItem> Required()
    {
        IEnumerable<StoryItem> linked = ItemsOf(_run.Violation?.FaultEvents ?? []).Where(fault => !fault.IsMinor || _major is []);
        IEnumerable<StoryItem> related = _faults.Except(_major).Where(fault => _major.Length <= AllMax || _part.Includes(fault));
        StoryItem[] minor = [.. related.DistinctBy(static fault => KindOf(fault.Source))];
        return Omitted.Union(linked.Take(BestMax))
            .Union(_major.Length <= AllMax ? _major : _major.Where(_part.Includes).Take(BestMax))
            .Union(_major is [] || minor.Length <= MinorKindsMax ? minor.Take(MinorKindsMax) : []);
    }

    /// <summary>Returns the sentence that explains why a story has no faults, or not all of them.</summary>
    public string Describe(IEnumerable<StoryItem> chosen) => (_run.Need, CountMajor(_major.Union(_needless).Except(chosen))) switch
    {
        (FaultNeed.NoneInjected, _) => "The failure needs no fault: none was injected.",
        (FaultNeed.NotNeeded, _) => "The failure needs no fault: the run also fails without its faults, so they are not shown.",
        (_, > 0 and var omitted) => $"The story omits {StoryText.Count(omitted, "fault")} of this run.",
        _ => string.Empty,
    };

    private static int CountMajor(IEnumerable<StoryItem> faults) => faults.Sum(static fault => fault.IsMinor ? 0 : fault.Count);

    private static string KindOf(TraceRecord fault) => fault.Text?.Split(' ')[0] ?? fault.Kind.ToString();

    // The announcement of a fault and its effects are different events of one step.
    private IEnumerable<StoryItem> ItemsOf(IEnumerable<long> events)
    {
        HashSet<long?> steps = [.. events.Select(number => _run.Events.ElementAtOrDefault((int)number - 1)?.Step)];
        return _faults.Where(fault => steps.Contains(fault.Source.Step));
    }
}
