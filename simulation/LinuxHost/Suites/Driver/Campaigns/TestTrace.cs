using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>Merges the trace of a described run with the events of its threads. Each thread takes the place of a machine.</summary>
internal sealed class TestTrace
{
    private const int LanesMax = 10;

    private readonly List<TraceRecord> _events = [];
    private readonly Dictionary<long, ThreadEvent> _sources = [];
    private readonly Dictionary<string, long> _latest = [];
    private readonly HashSet<string> _lanes;
    private readonly bool _showsClock;

    /// <param name="result">A described result.</param>
    /// <param name="showsClock">Whether the beginnings and ends of tests have the time of day.</param>
    public TestTrace(TestRunResult result, bool showsClock)
    {
        _showsClock = showsClock;
        _lanes =
        [
            .. result.Timeline.OrderBy(static one => one is { IsOrdinary: true, IsNamed: false })
                .Select(static one => one.Thread).Distinct().Take(LanesMax),
        ];

        // A framework reports a failure after its test has ended. The other verdicts come at the end of the run.
        ThreadEvent? end = result.Verdict != TestVerdict.Failed ? null
            : result.Timeline.LastOrDefault(one => one.Kind == ThreadEventKind.End && one.Target == result.Test);
        var threads = new Queue<ThreadEvent>(result.Timeline);
        List<long> numbers = [0];
        foreach (TraceRecord? happened in result.Events.Append(null))
        {
            while (threads.TryPeek(out ThreadEvent? next) && !(next.After >= happened?.Number))
            {
                Add(threads.Dequeue(), ReferenceEquals(next, end) ? result : null);
            }

            if (happened is not null)
            {
                _events.Add(happened with { Number = _events.Count + 1, Cause = numbers.ElementAtOrDefault((int)happened.Cause) });
                numbers.Add(_events.Count);
            }
        }

        if (result.IsFailure && _events is [.., var last] && !_events.Exists(static one => one.Kind == TraceKind.Violation))
        {
            _events.Add(new(last.Number + 1, 0, last.At, last.Step, TestPlan.MachineName, null, TraceKind.Violation, 0, 0, Of(result)));
        }
    }

    public IReadOnlyList<TraceRecord> Events => _events;

    /// <summary>Returns null for an event of the simulator's own trace.</summary>
    public ThreadEvent? SourceOf(TraceRecord happened) => _sources.GetValueOrDefault(happened.Number);

    // The namespace is in the heading of the finding.
    private static string Short(string? test) => string.Join('.', (test ?? "the test").Split('.').TakeLast(2));

    private static string Of(TestRunResult result) => result.Finding?.Verdict.Title ?? Short(result.Test) + result.Verdict switch
    {
        TestVerdict.UnobservedException => " has ended, and no code has observed the exception of its task",
        TestVerdict.Leak => " has ended, and its resource is still there",
        _ => " fails",
    };

    private void Add(ThreadEvent source, TestRunResult? failure)
    {
        var wallTime = new DateTime(source.WallTicks, DateTimeKind.Utc);
        string clock = _showsClock ? FormattableString.Invariant($" at {wallTime:yyyy-MM-dd HH:mm:ss.fff}") : string.Empty;
        (TraceKind kind, string text) = source.Kind switch
        {
            ThreadEventKind.End when failure is not null => (TraceKind.Violation, $"{Of(failure)}{clock}"),
            ThreadEventKind.End => (TraceKind.Phase, $"{Short(source.Target)} ends{clock}"),
            ThreadEventKind.Begin => (TraceKind.Phase, $"{Short(source.Target)} begins on {source.Thread}{clock}"),
            ThreadEventKind.Switch or ThreadEventKind.Stall => (TraceKind.Fault, source.Text),
            _ => (TraceKind.Client, $"{source.Thread} {source.Text}"),
        };
        long number = _events.Count + 1;
        string lane = _lanes.Contains(source.Thread) ? source.Thread : "other threads";
        _events.Add(new(number, _latest.GetValueOrDefault(source.Thread), source.At, source.Step, lane, null, kind, 0, 0, text));
        _sources[number] = source;
        _latest[source.Thread] = number;
        if (source.Kind == ThreadEventKind.Start)
        {
            _latest[source.Target!] = number;
        }
    }
}
