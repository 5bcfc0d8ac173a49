using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Threads;

namespace SimGraph.Hosting.Suites.Guest.Session.Schedules;

/// <summary>
/// Collects the points at which a delay can matter to a test that uses time. Between two waits or uses of time, an early stall delays all
/// that a later one would. So these are the points where a thread starts or continues, and its first access after that or a use of time.
/// A thread may also look at a timer that it has just set, without any access.
/// </summary>
internal sealed class TimedPoints
{
    private const int PlacesMax = 24;
    private const int UnnamedMax = 16;
    private const int LatestMax = 8;
    private const int AfterTimersMax = 4;
    private const int RecordedMax = 4096;

    /// <summary>Each point costs a run, so a test that spins gets only as many as fit into this number of accesses.</summary>
    private const int AccessBudget = 5_000_000;

    private readonly Dictionary<string, (int Order, long First, long Last)> _places = new(StringComparer.Ordinal);
    private readonly List<long> _unnamed = [];
    private readonly List<long> _afterTimers = [];
    private bool _usesTime;
    private bool _awaitsAccess = true;
    private bool _followsUseOfTime;

    public long Accesses { get; private set; }

    public void OnUseOfTime() => _usesTime = _awaitsAccess = _followsUseOfTime = true;

    public void OnContinue(Strand strand)
    {
        _awaitsAccess = true;
        AddUnnamed(strand);
    }

    /// <param name="strand">Has reached the point.</param>
    /// <param name="label">Null in a package, and before a use of the clock.</param>
    public void OnAccess(Strand strand, string? label)
    {
        Accesses++;
        if (label is null && _followsUseOfTime)
        {
            AddUnnamed(strand);
        }
        else if (label is not null && _awaitsAccess && _places.Count < RecordedMax)
        {
            // A loop reaches a place many times. Its first and its last round are nearest to the timers of other threads.
            ref (int Order, long First, long Last) place = ref CollectionsMarshal.GetValueRefOrAddDefault(_places, label, out bool exists);
            place = exists ? place with { Last = strand.Point } : (_places.Count, strand.Point, strand.Point);
            _awaitsAccess = false;
        }

        _followsUseOfTime = false;
    }

    public void OnTimerSet(Strand strand)
    {
        if (_afterTimers.Count < RecordedMax)
        {
            _afterTimers.Add(strand.PointAfterTimer);
        }
    }

    public long[] Choose()
    {
        (int Order, long First, long Last)[] places = [.. Spread([.. _places.Values.OrderBy(static place => place.Order)], PlacesMax)];
        IEnumerable<long> points = places.Select(static place => place.Last).Concat(_unnamed.TakeLast(LatestMax))
            .Concat(Spread(_unnamed, UnnamedMax)).Concat(places.Select(static place => place.First))
            .Concat(Spread(_afterTimers, AfterTimersMax));
        int affordable = 1 + (int)(AccessBudget / (1 + Accesses));
        return _usesTime ? [.. points.Distinct().Take(affordable)] : [];
    }

    // Begins at the end, because a test sets up first and asserts last.
    private static IEnumerable<T> Spread<T>(List<T> all, int countMax)
    {
        int count = Math.Min(countMax, all.Count);
        return Enumerable.Range(0, count).Select(index => all[^(1 + (index * all.Count / count))]);
    }

    private void AddUnnamed(Strand strand)
    {
        if (_unnamed.Count < RecordedMax)
        {
            _unnamed.Add(strand.Point);
        }
    }
}
