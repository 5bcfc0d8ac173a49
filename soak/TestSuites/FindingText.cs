using System.Globalization;
using SimGraph.Hosting.Driver.Requests;
using SimGraph.Hosting.Driver.Suites;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Requests;
using SimGraph.Simulation.Reports;

namespace SimGraph.Soak.TestSuites;

/// <summary>The text of a finding in the terminal, in report files and in <c>soak</c>: what failed, why, and the story.</summary>
internal static class FindingText
{
    private const int NamesMax = 5;

    /// <param name="finding">The finding.</param>
    /// <param name="linesMax">Limits the message and the explanation, each by itself.</param>
    public static IEnumerable<string> Lines(TestFinding finding, int linesMax) => finding.Result.RequestVerdict is { } verdict ?
    [
        .. TestText.Lines(string.Join('\n', new RequestStory(finding.Result.Requests!.Trials[0]).Lines()), int.MaxValue),
        .. TestText.Lines(verdict.Explanation, linesMax),
        .. TestText.Lines($"Repair: {verdict.Repair}", linesMax),
        .. verdict.IsError ? [] : TestText.Lines($"Or accept it in the --baseline file: {AcceptanceOf(finding)}", 1),
        .. TestText.Lines($"Test: {finding.Result.Test}", 1),
    ] :
    [
        .. TestText.Lines(finding.Result.Message, linesMax),
        .. TestText.Lines(string.Join('\n', Conditions(finding).Concat(finding.Result.Explanation)), linesMax)
            .Select(static (line, index) => $"{(index == 0 ? "Why:" : "    ")} {line}"),
        .. new FailureReport(TestRecording.Of(finding with { Passing = null })).StoryLines(),
    ];

    public static string List(IReadOnlyList<string> names, int max = NamesMax) =>
        $"{string.Join(", ", names.Take(max))}{(names.Count > max ? $" and {names.Count - max} more" : string.Empty)}";

    private static string AcceptanceOf(TestFinding finding) =>
        finding.Result.RequestVerdict is { Tables: [var table] } verdict && verdict.Cause == $"table {table}"
            ? verdict.Cause : $"route {finding.Run.Requests!.Route}";

    private static IEnumerable<string> Conditions(TestFinding finding)
    {
        if (finding.Run.Requests is { Trial: { } trial } plan)
        {
            yield return $"{plan.Route} {(trial.Kind == TrialKind.Overlap ? "overlaps with a second request" : "meets a fault")}";
        }

        string[] others = [.. finding.Run.Tests.Select(static test => test.Name).Except([TestOutcome.TestOf(finding)])];
        if (others.Length > 0)
        {
            yield return $"it runs {(finding.Run.IsParallel ? "in parallel with" : "after")} {List(others)}";
        }

        // The story of a shrunk run shows its only fault.
        foreach (HostedFault fault in finding.Smallest is { Faults: [_] } ? [] : (finding.Smallest ?? finding.Run).Faults)
        {
            yield return $"the run has the fault {fault}";
        }

        if (finding.Field is not null)
        {
            yield return $"the tests share static state, probably {finding.Field}";
        }

        if (finding.Prerequisites.Count > 0)
        {
            yield return $"it depends on the order, and passes after {List(finding.Prerequisites)}";
        }

        // An explanation has the margin too.
        if (finding is { Margin: { } margin, Result.Explanation: [] })
        {
            yield return string.Create(CultureInfo.InvariantCulture, $"fails if a thread is {margin.TotalMilliseconds:0.###} ms late");
        }

        foreach (string difference in finding.Differences)
        {
            yield return $"possibly because in the simulator, {difference}";
        }

        if (finding.Repeats == false)
        {
            yield return "a new process did not repeat this failure, so the test may depend on something outside the simulation";
        }
    }
}
