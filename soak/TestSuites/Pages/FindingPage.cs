// A finding shows up to 30 rows that differ from those without the fault, a sequence diagram of up to 40 calls, and their source lines.
// The first 20 errors and warnings also show their run in the viewer, except for trials and data races.

using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Stops.Evidence;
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
        string[] explanation = FindingText.ExplainOnPage(finding);
        IEnumerable<(SourceLocation, int)> ofSteps =
            from step in steps.Index()
            from location in LocationsOf(step.Item, finding.Sources)
            select (location, step.Index + 1);
        IEnumerable<(SourceLocation, int)> places = described.Locations.Select(static location => (location, 0)).Concat(ofSteps);
        return new PageFinding(id, RankOf(finding), FindingText.TitleOf(finding))
        {
            Basis = finding.Basis,
            Place = PlaceOf(finding, described),
            Also = FindingText.AlsoOf(finding),
            Values = FindingText.ValuesOf(finding),
            Repair = finding.Request?.Verdict.Repair,
            SameColumn = [.. finding.SameColumn.Select(FindingText.TitleOf)],
            Explanation = explanation,
            Steps = steps,
            Rows = finding.Request?.Verdict.Rows,
            Sources = [.. SourceReader.ExcerptsOf(places, finding.Result.SecretFiles)],
            Command = finding.Command,
            Test = RegressionText.SourceOf(finding),
            TestObstacles = [.. RegressionText.ObstaclesOf(finding)],
            Threads = hasThreads && run.Events is not [] ? PageData.Encode(run, described.Heading, string.Join('\n', explanation)) : null,
        };
    }

    private static string? PlaceOf(TestFinding finding, Finding described)
    {
        if (finding.Request?.Story() is { Conflict: var (read, write), Places: var places })
        {
            return $"read at {places.MainFrameOf(read)?.Place}, write at {places.MainFrameOf(write)?.Place}";
        }

        return described.Locations.FirstOrDefault() is { } place ? $"{Path.GetFileName(place.Path)}:{place.Line}" : null;
    }

    private static string RankOf(TestFinding finding) => finding switch
    {
        { IsAccepted: false, IsMinor: true, IsInPackage: true } => "in a package",
        { IsAccepted: false, IsMinor: true } => "minor",
        { IsAccepted: false, Rank: FindingRank.AlwaysFails } => "always failing",
        { IsAccepted: false, Rank: FindingRank.NotSimulated } => "not simulated",
        _ => FindingText.LabelOf(finding),
    };

    private static IEnumerable<SequenceStep> StepsOf(TestFinding finding, RecordedRun run) => finding.Result switch
    {
        { Finding: { } request } => new RequestDiagram(request).Steps(),
        { Race: { } race } => [StepOf(race.First), new("no synchronization") { IsFault = true }, StepOf(race.Second)],
        { Stop: { } stop } => stop.Steps.Select(StepOf),
        _ when finding.Run.IsSimultaneous => StepsOfCopies(finding),
        _ => StepsOfThreads(run, new TestTrace(finding.Result, showsClock: false)),
    };

    private static IEnumerable<SequenceStep> StepsOfThreads(RecordedRun run, TestTrace trace) =>
        run.Story.Lines.Select(line => StepOf(line, run, trace));

    private static IEnumerable<SourceLocation> LocationsOf(SequenceStep step, SourceFiles sources) =>
        step.Frames is { } frames ? frames.Select(sources.At).OfType<SourceLocation>().Distinct() : sources.In(step.Place ?? step.Text);

    // The run also has the earlier requests of the test, so only the last events at the reported lines are drawn.
    private static IEnumerable<SequenceStep> StepsOfCopies(TestFinding finding)
    {
        const int EventsMax = 8;
        string[] places = [.. finding.Result.Frames.Select(static frame => frame.Place).OfType<string>()];
        IEnumerable<SequenceStep> steps = finding.Result.Timeline
            .Where(one => places.Contains(one.Place)).TakeLast(EventsMax)
            .Select(one => new SequenceStep(one.Text, new(one.Thread, LaneRole.Thread)) { Frames = OnlyFrameAt(one.Place) });
        var start = new SequenceStep($"copies of {finding.Run.Target!.Route} arrive at the same time") { IsFault = true };
        return [start, .. steps, new(FindingText.TitleOf(finding)) { IsError = true }];

        // An event names no folder, so it gets no line if two files of the finding have its name.
        SourceFrame[] OnlyFrameAt(string? place)
        {
            SourceFrame[] frames = [.. finding.Result.Frames.Where(frame => frame.Place == place)];
            return frames.Select(finding.Sources.At).OfType<SourceLocation>().Distinct().Count() == 1 ? frames[..1] : [];
        }
    }

    private static SequenceStep StepOf(RaceSide side) =>
        new($"{side.Place}, {RaceSide.Holding(side.Locks)}", new(side.Thread, LaneRole.Thread)) { Frames = [.. side.Frames.Take(1)] };

    private static SequenceStep StepOf(StopStep step) =>
        new(step.Text, new(step.IsOfWork ? "its work" : "the owner", LaneRole.Thread)) { Place = step.Place };

    private static SequenceStep StepOf(StoryLine line, RecordedRun run, TestTrace trace)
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
        TraceRecord? happened = run.Events.ElementAtOrDefault((int)line.Event - 1);
        if (happened is { Kind: TraceKind.Client, Machine: { } lane })
        {
            ThreadEvent? own = trace.SourceOf(happened);
            return new(own?.Text ?? line.Text, new(own?.Thread ?? lane, LaneRole.Thread));
        }

        return new(line.Text) { IsFault = happened?.Kind == TraceKind.Fault, IsError = happened?.Kind == TraceKind.Violation };
    }
}
