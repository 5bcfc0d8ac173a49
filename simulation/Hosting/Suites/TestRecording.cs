using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Suites;

/// <summary>Turns a finding into the form from which reports and pages of all runs are computed.</summary>
internal static class TestRecording
{
    /// <summary>The run has no events and no story unless the finding has a described result.</summary>
    public static RecordedRun Of(TestFinding finding)
    {
        TestRunResult result = finding.Result;
        bool showsClock = TestEnvironment.Of(finding.Smallest ?? finding.Run).Lead is not null;
        var trace = new TestTrace(result, showsClock);
        string tests = result.Test ?? string.Join(", ", finding.Run.Tests.Select(static test => test.Name));
        string title = FormattableString.Invariant($"{tests}, seed {finding.Run.Seed}");
        TraceRecord? failure = trace.Events.FirstOrDefault(static one => one.Kind == TraceKind.Violation);
        string message = string.Join('\n', result.Explanation.Select(static line => $"Why: {line}").Prepend(result.Message));
        Violation? violation = !result.IsFailure ? null
            : new Violation(ClassOf(result.Verdict), tests, message, failure?.Step ?? 0, failure?.At ?? TimeSpan.Zero);
        return new RecordedRun(title, trace.Events, violation)
        {
            Repeat = finding.Command,
            Story = new TestStory(trace, finding).Select(violation),
            Similar = finding.Passing is { } passing ? Compare(title, trace.Events, passing, showsClock) : null,
        };
    }

    public static ViolationClass ClassOf(TestVerdict verdict) => verdict switch
    {
        TestVerdict.Hung => ViolationClass.Liveness,
        TestVerdict.Leak => ViolationClass.Leak,
        TestVerdict.UnobservedException => ViolationClass.Unhandled,
        _ => ViolationClass.Safety,
    };

    private static SimilarRun? Compare(string title, IReadOnlyList<TraceRecord> failing, PassingTestRun passing, bool showsClock)
    {
        IReadOnlyList<TraceRecord> events = new TestTrace(passing.Result, showsClock).Events;
        int same = failing.Zip(events, static (one, other) => (one.Kind, one.At, one.Text) == (other.Kind, other.At, other.Text))
            .TakeWhile(static isSame => isSame).Count();
        return failing.Count == 0 || events.Count == 0 ? null : new SimilarRun(
            new RecordedRun(title, events, null), passing.Difference, Math.Min(same + 1, failing.Count), Math.Min(same + 1, events.Count));
    }
}
