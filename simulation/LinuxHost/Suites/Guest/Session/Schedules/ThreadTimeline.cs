using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Guest.Session.Schedules;

/// <summary>Collects the events of threads in a described run. Of a long run, it keeps the end and what surrounds interruptions.</summary>
/// <param name="now">Returns the number of trace events so far, the virtual time, and the scheduler's step.</param>
internal sealed class ThreadTimeline(Func<(long Events, TimeSpan At, long Step)> now)
{
    public const string ReadsClock = "reads the clock", TakesRandomValue = "takes a random value", UsesHashCodes = "uses hash codes";

    private const int EventsKept = 2_000;
    private const int Letters = 26;

    private readonly Dictionary<Strand, string> _names = [];
    private readonly List<ThreadEvent> _named = [];
    private List<ThreadEvent> _events = [];
    private long _order;

    /// <summary>Threads are named in the order in which they appear.</summary>
    public string NameOf(Strand strand) => _names.GetValueOrDefault(strand) ?? (_names[strand] =
        _names.Count < Letters ? $"thread {(char)('A' + _names.Count)}" : FormattableString.Invariant($"thread {_names.Count + 1}"));

    public ThreadEvent Add(
        Strand strand, ThreadEventKind kind, string text, string? target = null, long wallTicks = 0, string? place = null)
    {
        if (_events.Count >= 2 * EventsKept)
        {
            Compact();
        }

        if (_events is [.., var last] && IsSideEffect(last, NameOf(strand), kind, target))
        {
            _events.RemoveAt(_events.Count - 1);
        }

        (long after, TimeSpan at, long step) = now();
        var happened = new ThreadEvent(++_order, NameOf(strand), kind, text) { After = after, At = at, Step = step };
        _events.Add(happened with { Target = target, WallTicks = wallTicks, Place = place });
        return _events[^1];
    }

    /// <summary>Marks events that the explanation names, and keeps them.</summary>
    public void Emphasize(params ThreadEvent?[] events) =>
        _named.AddRange(events.OfType<ThreadEvent>().Select(static one => one with { IsNamed = true }));

    /// <summary>Removes the uses of random values and hash codes, for a failure that has another explanation.</summary>
    public void OmitValues() => _events.RemoveAll(static one =>
        one.Text.StartsWith(TakesRandomValue, StringComparison.Ordinal) || one.Text.StartsWith(UsesHashCodes, StringComparison.Ordinal));

    public List<ThreadEvent> ToList() => [.. _named.Concat(_events).DistinctBy(static one => one.Order).OrderBy(static one => one.Order)];

    // The end of an asynchronous test starts the framework's continuation, and timers and waits read the clock themselves.
    private static bool IsSideEffect(ThreadEvent last, string thread, ThreadEventKind kind, string? target) => (last.Kind, kind) switch
    {
        (ThreadEventKind.Start, ThreadEventKind.End) => last.Thread != thread,
        (ThreadEventKind.Call, ThreadEventKind.Call) =>
            last.Thread == thread && last.Target == target && last.Text.StartsWith(ReadsClock, StringComparison.Ordinal),
        _ => false,
    };

    private void Compact()
    {
        long[] marks =
        [
            .. _events.Where(static one => !one.IsOrdinary).Select(static one => one.Order),
            _order,
        ];
        long Distance(ThreadEvent one) => Array.BinarySearch(marks, one.Order) is < 0 and var index
            ? Math.Min(marks[~index] - one.Order, ~index > 0 ? one.Order - marks[~index - 1] : long.MaxValue) : 0;
        _events =
            [.. _events.OrderBy(Distance).ThenByDescending(static one => one.Order).Take(EventsKept).OrderBy(static one => one.Order)];
    }
}
