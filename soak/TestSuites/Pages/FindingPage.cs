using SimGraph.Hosting.Driver.Tests.Suites;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Viewer;
using SimGraph.Simulation.Viewer.Suites;
using static SimGraph.Simulation.Viewer.Suites.SequenceStep;

namespace SimGraph.Soak.TestSuites.Pages;

/// <summary>Collects what the page shows of one finding.</summary>
internal static class FindingPage
{
    /// <summary>Returns a page with only this finding.</summary>
    public static string HtmlOf(TestFinding finding, RecordedRun run) =>
        new SuitePage(finding.Test, [], [Of(finding, FindingFiles.NameOf(finding), run, hasThreads: true)]).ToHtml();

    public static PageFinding Of(TestFinding finding, string id, RecordedRun run, bool hasThreads)
    {
        Finding described = FindingText.Describe(finding);
        SequenceStep[] steps = [.. StepsOf(finding, run)];
        string[] explanation = [.. FindingText.Explain(finding)];
        IEnumerable<(SourceLocation, int)> ofSteps =
            from step in steps.Index()
            from location in finding.Sources.In(step.Item.Frames ?? step.Item.Place ?? step.Item.Text)
            select (location, step.Index + 1);
        return new PageFinding(id, RankOf(finding), FindingText.TitleOf(finding))
        {
            Explanation = explanation,
            Steps = steps,
            Rows = finding.Result.RequestVerdict?.Rows,
            Sources = [.. SourceReader.ExcerptsOf(described.Locations.Select(static location => (location, 0)).Concat(ofSteps))],
            Command = finding.Command,
            Threads = hasThreads && run.Events is not [] ? PageData.Encode(run, described.Heading, string.Join('\n', explanation)) : null,
        };
    }

    private static string RankOf(TestFinding finding) => finding switch
    {
        { IsAccepted: false, IsMinor: true } => "minor",
        { IsAccepted: false, Rank: FindingRank.AlwaysFails } => "always failing",
        { IsAccepted: false, Rank: FindingRank.NotSimulated } => "not simulated",
        _ => FindingText.LabelOf(finding),
    };

    private static IEnumerable<SequenceStep> StepsOf(TestFinding finding, RecordedRun run) => finding.Result switch
    {
        { RequestVerdict: { } verdict, Requests.Trials: [var trial, ..] } =>
            new RequestDiagram(finding.Run.Requests!, trial).Steps(verdict),
        { Race: { } race } => [StepOf(race.First), new("no synchronization") { IsFault = true }, StepOf(race.Second)],
        { Stop: { } stop } => stop.Steps.Select(StepOf),
        _ when finding.Run.IsSimultaneous => StepsOfCopies(finding),
        _ => run.Story.Lines.Select(line => StepOf(line, run, finding.Result)),
    };

    // The run also has the earlier requests of the test, so only the last events at the reported lines are drawn.
    private static IEnumerable<SequenceStep> StepsOfCopies(TestFinding finding)
    {
        const int EventsMax = 8;
        string[] places = [.. finding.Sources.In(finding.Result.Message).Select(static one => $" {Path.GetFileName(one.Path)}:{one.Line}")];
        IEnumerable<SequenceStep> steps = finding.Result.Timeline
            .Where(one => places.Any(place => one.Text.EndsWith(place, StringComparison.Ordinal))).TakeLast(EventsMax)
            .Select(static one => new SequenceStep(one.Text, new(one.Thread, LaneRole.Thread)));
        var start = new SequenceStep($"copies of {finding.Run.Requests!.Route} arrive at the same time") { IsFault = true };
        return [start, .. steps, new(FindingText.TitleOf(finding)) { IsError = true }];
    }

    private static SequenceStep StepOf(RaceSide side) =>
        new($"{side.Place}, {RaceSide.Holding(side.Locks)}", new(side.Thread, LaneRole.Thread));

    private static SequenceStep StepOf(StopStep step) =>
        new(step.Text, new(step.IsOfWork ? "its work" : "the owner", LaneRole.Thread)) { Place = step.Place };

    private static SequenceStep StepOf(StoryLine line, RecordedRun run, TestRunResult result)
    {
        static Lane OfMachine(string name) => new(name, name == TestPlan.MachineName ? LaneRole.Host : LaneRole.Server);
        if (run.Messages.FirstOrDefault(one => one.Sent == line.Event) is { } message && message.From != message.To)
        {
            return new(line.Text, OfMachine(message.From), OfMachine(message.To))
            {
                IsAnswer = message.IsAnswer,
                IsLost = message.Delivered == 0,
            };
        }

        // The timeline of the viewer has one lane for all further threads.
        ThreadEvent? own = result.Timeline.FirstOrDefault(one => line.Text == $"{one.Thread} {one.Text}");
        return run.Events.ElementAtOrDefault((int)line.Event - 1) switch
        {
            { Kind: TraceKind.Client, Machine: { } thread } => new(own?.Text ?? line.Text, new(own?.Thread ?? thread, LaneRole.Thread)),
            var other => new(line.Text) { IsFault = other?.Kind == TraceKind.Fault, IsError = other?.Kind == TraceKind.Violation },
        };
    }
}
