using SimGraph.Simulation.Choices;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>
/// A thread or a work item in a run of tests. Its identity comes from the strand that has created it, and not from the order in which
/// strands run. So a point keeps its number when an earlier interruption is removed.
/// </summary>
internal sealed class Strand(ulong id)
{
    private ulong _children;
    private ulong _points;
    private ulong _readings;
    private ulong _finePoints;

    public bool IsCreatedInTest { get; init; }

    /// <summary>Whether it has reached an access of a test, which the threads of test frameworks never do.</summary>
    public bool HasAccessed { get; set; }

    /// <summary>The number of the point that it has reached last.</summary>
    public long Point => (long)((_finePoints == 0 ? CoarsePoint : StableHash.Combine(CoarsePoint, ~_finePoints)) >> 1);

    private ulong CoarsePoint => StableHash.Combine(~id + _readings, _points);

    public void Advance() => (_points, _readings, _finePoints) = (_points + 1, 0, 0);

    /// <summary>Reaches a point before a use of the clock. Seeds never choose these, and they do not renumber the other points.</summary>
    public void AdvanceToClock() => (_readings, _finePoints) = (_readings + 1, 0);

    /// <summary>Reaches a point of <see cref="IThreadSchedule.ReachFinePoint"/>. These do not renumber the other points either.</summary>
    public void AdvanceToFinePoint() => _finePoints++;

    /// <summary>The number of the point at which it continues after its nth interruption in a row. Seeds never choose these.</summary>
    public long PointOfResumption(int count) => (long)(StableHash.Combine((ulong)Point, (ulong)count) >> 1);

    /// <summary>The number of the point after its latest use of the clock has set a timer. Seeds never choose these.</summary>
    public long PointAfterTimer => (long)(StableHash.Combine(ulong.MaxValue, CoarsePoint) >> 1);

    public ulong NextChildId() => StableHash.Combine(id, ++_children);
}
