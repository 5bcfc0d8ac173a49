using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Reports.Stories;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

// A run has thousands of events, and a report has room for fifteen. The story keeps the failure and the switches and stalls that it
// needs. Then it adds the nearest accesses to the fields that the threads share, such as the read and the write of a lost update.
/// <summary>Selects the events of a test's run that explain its failure.</summary>
internal sealed class TestStory
{
    private const int ContextMax = 4;

    private readonly TestTrace _trace;
    private readonly TestFinding _finding;
    private readonly HashSet<string?> _interrupted;
    private readonly HashSet<string?> _contested;
    private readonly long[] _anchors;

    public TestStory(TestTrace trace, TestFinding finding)
    {
        (_trace, _finding) = (trace, finding);
        IReadOnlyList<ThreadEvent> timeline = finding.Result.Timeline;
        _interrupted = [.. timeline.Where(static one => one.IsNamed || IsInterruption(one)).Select(static one => one.Thread)];
        _contested = [.. timeline.Where(static one => one.IsNamed).Select(static one => one.Target)];
        if (_contested.Count == 0)
        {
            _contested.UnionWith(timeline.Where(static one => one.Kind is ThreadEventKind.Read or ThreadEventKind.Write)
                .GroupBy(static one => one.Target)
                .Where(static uses => uses.Any(static one => one.Kind == ThreadEventKind.Write)
                    && uses.DistinctBy(static one => one.Thread).Skip(1).Any())
                .Select(static uses => uses.Key));
        }

        _anchors = [.. trace.Events.Where(one => WeightOf(one) == Weight.Essential).Select(static one => one.Number)];
    }

    private enum Weight
    {
        None,
        Context,
        Related,
        Essential,
    }

    /// <summary>Selects the events of threads, and leaves messages and output to the selection that all runs use.</summary>
    public Story Select(Violation? violation)
    {
        if (_finding.Result.Timeline.Count == 0)
        {
            return new Story([], 0);
        }

        bool hasMore = _trace.Events.Any(static one => one.Kind is TraceKind.Send or TraceKind.Output);
        TraceRecord[] chosen = Choose(StorySelection.LinesMax - (hasMore ? ContextMax : 0));

        // The clock jumps only to set the date of the first test, and output outside the tests is that of the framework.
        long[] tests = [.. _trace.Events.Where(static one => one.Kind is TraceKind.Phase).Select(static one => one.Number)];
        bool hasEnded = _finding.Result.Verdict is TestVerdict.Leak or TestVerdict.UnobservedException;
        (long first, long last) = (tests.FirstOrDefault(), hasEnded ? tests.LastOrDefault() : long.MaxValue);
        long[] toEngine =
            [.. _trace.Events.Where(static one => one is { Kind: TraceKind.Connect, Second: TestPlan.EnginePort })
                .Select(static one => one.First)];
        bool IsHidden(TraceRecord one) => one.Kind switch
        {
            TraceKind.Violation => false,
            TraceKind.Connect or TraceKind.Send or TraceKind.Close => toEngine.Contains(one.First),
            TraceKind.Output => one.Number < first || one.Number > last,
            _ => one.Kind == TraceKind.ClockJump || _trace.SourceOf(one) is not null,
        };
        TraceRecord[] others = [.. _trace.Events.Select(one => IsHidden(one) ? one with { Kind = TraceKind.Read, Text = null } : one)];
        StoryLine[] lines = [.. chosen.Select(one => new StoryLine(one.Number, one.At, TextOf(one)))];
        var run = new RecordedRun(string.Empty, others, violation) { OwnLines = lines, Protocols = ServerProtocols.All };
        TraceRecord? deciding = Array.FindLast(chosen, static one => one.Kind == TraceKind.Fault)
            ?? Array.FindLast(InjectedFaults.In(others), fault => run.Story.Lines.Any(line => line.Event == fault.Number))
            ?? Array.Find(chosen, static one => one.Kind == TraceKind.Violation);
        return run.Story with { StartEvent = deciding?.Number ?? 0 };
    }

    private TraceRecord[] Choose(int count)
    {
        ILookup<Weight, TraceRecord> candidates = _trace.Events.Select(one => (Event: one, Weight: WeightOf(one)))
            .Where(static one => one.Weight != Weight.None).OrderBy(one => Distance(one.Event.Number))
            .ThenByDescending(static one => one.Event.Number).ToLookup(static one => one.Weight, static one => one.Event);

        // A loop repeats its accesses, so each appears at most twice.
        IEnumerable<TraceRecord> Varied(Weight weight) =>
            candidates[weight].Index().GroupBy(static one => one.Item.Text).SelectMany(static same => same.Take(2))
                .OrderBy(static one => one.Index).Select(static one => one.Item);
        return
        [
            .. candidates[Weight.Essential].Concat(Varied(Weight.Related)).Concat(Varied(Weight.Context).Take(ContextMax))
                .Take(count).OrderBy(static one => one.Number),
        ];
    }

    private static bool IsInterruption(ThreadEvent one) => one.Kind is ThreadEventKind.Switch or ThreadEventKind.Stall;

    private string TextOf(TraceRecord happened) => (happened.Kind, _finding.Result.Verdict) switch
    {
        (TraceKind.Violation, TestVerdict.CollectionRace) => "two threads use the collection at the same time",
        (TraceKind.Violation, _) when _finding.Result.IsDeadlock => "the threads wait for each other",
        (TraceKind.Violation, TestVerdict.Hung) => "the test still waits",
        _ => StoryText.FirstLine(happened.Text ?? string.Empty),
    };

    private long Distance(long number) => Array.BinarySearch(_anchors, number) is < 0 and var index && _anchors.Length > 0
        ? Math.Min(Math.Abs(_anchors[Math.Min(~index, _anchors.Length - 1)] - number), Math.Abs(number - _anchors[Math.Max(~index - 1, 0)]))
        : 0;

    private Weight WeightOf(TraceRecord happened) => _trace.SourceOf(happened) switch
    {
        _ when happened.Kind == TraceKind.Violation => Weight.Essential,
        null => Weight.None,
        { } one when one.IsNamed || IsInterruption(one) => Weight.Essential,
        { Kind: ThreadEventKind.Begin } => _finding.Result.Rows <= 2 ? Weight.Essential : Weight.Related,

        // Under faults, the messages explain the failure.
        _ when _finding.Result is { HasFaults: true, Interruptions: [] } => Weight.None,
        { Kind: ThreadEventKind.End or ThreadEventKind.Resume or ThreadEventKind.Call } => Weight.Related,
        { Kind: ThreadEventKind.Start } one => _interrupted.Contains(one.Target) ? Weight.Related : Weight.Context,
        { } one => _contested.Contains(one.Target) || IsSharedField(one.Target!) ? Weight.Related : Weight.Context,
    };

    private bool IsSharedField(string target) =>
        _finding.Field is { } shared && shared.Contains(target.Trim('`'), StringComparison.Ordinal);
}
