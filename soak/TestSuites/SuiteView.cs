using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Viewer.Suites;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.TestSuites;

// The report begins with the errors and warnings, continues with what was and was not checked, and ends with the totals, where the eye
// rests after a long command. FindingText has the words of a single finding. The page takes its summary from here.
/// <summary>Prints the report of <c>simgraph test</c>. Text from tests is never parsed as markup, and never wrapped.</summary>
internal static class SuiteView
{
    private const int MessageLinesMax = 10;
    private const int FramesMax = 3;
    private const int RefusalsMax = 1;
    private const int PackageRoutesMax = 2;

    /// <param name="report">The report.</param>
    /// <param name="terminal">Its destination.</param>
    /// <param name="page">The path of its page, or why there is none.</param>
    /// <param name="isBrief">Whether to leave to the page what does not fit a screen.</param>
    public static void Write(SuiteReport report, Terminal terminal, string? page = null, bool isBrief = false)
    {
        ILookup<FindingRank, TestFinding> ranks = RanksOf(report);
        using var rest = new StringWriter { NewLine = terminal.Out.NewLine };
        WriteApart("These tests fail with every seed, so they are not flaky:", ranks[FindingRank.AlwaysFails], rest);
        WriteApart("These tests cannot be simulated:", ranks[FindingRank.NotSimulated], rest);
        WriteCoverage(report, rest, isBrief ? ReportDetail.Brief : ReportDetail.Whole);
        bool hasTests = ranks.SelectMany(static rank => rank).SelectMany(RegressionText.NotesOf).Any();
        if (hasTests && !isBrief)
        {
            rest.WriteLine(RegressionText.Reference);
        }

        if (page is not null)
        {
            string? refusals = report.RequestNotes.Count(GeneratedSuite.IsRefusal) > RefusalsMax ? ", further refusals" : null;
            string more = $" (all details and routes{refusals}{(hasTests ? ", and regression tests" : null)}; --verbose prints them)";
            rest.WriteLine($"Page: {TestText.Line(page)}{(isBrief ? more : null)}");
        }

        WriteVerdict(report, rest);
        TestFinding[] shown = [.. ranks[FindingRank.Error], .. ranks[FindingRank.Warning]];
        WriteFindings(isBrief ? BriefFindings.Fit(shown, rest.ToString().Split(rest.NewLine)[..^1]) : shown.Select(Abridge), terminal);
        terminal.Out.Write(rest.ToString());
    }

    /// <summary>The totals, followed by what was and was not checked.</summary>
    public static string[] Summary(SuiteReport report)
    {
        using var text = new StringWriter();
        WriteVerdict(report, text);
        text.WriteLine(report.Mistake);
        WriteCoverage(report, text, ReportDetail.Page);
        return text.ToString().Split(text.NewLine, StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>Cuts long messages and stacks, and adds the regression test.</summary>
    public static Finding Abridge(TestFinding finding)
    {
        Finding abridged = FindingText.Abridge(finding with { Result = Shortened(finding.Result) }, MessageLinesMax);
        return abridged with
        {
            Notes = [.. abridged.Notes, .. RegressionText.NotesOf(finding), .. RegressionText.ObstacleNotesOf(finding)],
        };
    }

    public static void WriteFindings(IEnumerable<Finding> findings, Terminal terminal)
    {
        foreach (Finding finding in findings)
        {
            terminal.Out.WriteLine();
            ReportView.Write(finding, terminal);
        }
    }

    /// <summary>Prints the failure of a single run, with its whole message.</summary>
    public static void WriteRun(TestFinding finding, Terminal terminal) =>
        WriteFindings([FindingText.Describe(finding) with { Command = string.Empty }], terminal);

    /// <summary>Prints a replayed failure. One of tests looks as it does in the report of its campaign.</summary>
    public static void WriteReplay(FailureReport shown, TestFinding? ofTests, Terminal terminal) => ReportView.Write(
        ofTests is null ? shown.ToFinding() : FindingText.Describe(ofTests) with { Notes = shown.Notes }, terminal);

    private static ILookup<FindingRank, TestFinding> RanksOf(SuiteReport report) =>
        WithLeaksMerged(ColumnGroups.Join(report.Findings.Where(static one => !one.IsAccepted && !one.IsMinor)))
            .ToLookup(static one => one.Rank);

    private static IEnumerable<TestFinding> MinorOf(SuiteReport report) =>
        report.Findings.Where(static one => one is { IsAccepted: false, IsMinor: true, IsInPackage: false, Routes: not [] });

    private static TestFinding[] InPackages(SuiteReport report) =>
        [.. report.Findings.Where(static one => one is { IsAccepted: false, IsMinor: true, IsInPackage: true })];

    private static void WriteVerdict(SuiteReport report, TextWriter output)
    {
        output.WriteLine(TotalsOf(report));
        if (report.Shortcoming is { } shortcoming)
        {
            output.WriteLine($"Inconclusive: {shortcoming}.");
        }
        else if (report is { CallsDatabase: true, Search: null, IsInterrupted: false })
        {
            output.WriteLine("These tests use a database. Add --faults to see what each request leaves behind if a call fails.");
        }

        if (RouteText.Incomplete(report) is { } last)
        {
            output.WriteLine(last);
        }
    }

    private static string TotalsOf(SuiteReport report)
    {
        ILookup<FindingRank, TestFinding> ranks = RanksOf(report);
        int gaps = RunGaps.In(report.Counters).Length;
        (long Count, string Text)[] extras =
        [
            (MinorOf(report).Count(), "minor"),
            (InPackages(report).Length, "in packages"),
            (ranks[FindingRank.AlwaysFails].Count(), "always failing"),
            (ranks[FindingRank.NotSimulated].Count(), "not simulated"),
            (report.Tests.Count(static test => test.Quiet == TestVerdict.Skipped), "skipped"),
            (report.Skipped.Count, report.Skipped.Count == 1 ? "project skipped" : "projects skipped"),
            (report.Tests.Count(static test => test.Quiet == TestVerdict.Excused), "ended by a scripted fault"),
            (report.Findings.Count(static finding => finding.IsAccepted), "accepted"),
            (report.Unfinished.Count(static test => test.IsSlow), "set aside"),
            (report.Unfinished.Count(static test => !test.IsSlow), "not reached"),
            (gaps, gaps == 1 ? "gap" : "gaps"),
        ];
        string start = report.IsInterrupted ? "Interrupted after " : string.Empty;
        long runs = report.Tests.Sum(static test => (long)test.Runs + test.Faults.Runs) + report.CombinedRuns + (report.Search?.Runs ?? 0);
        string rest = string.Concat(extras.Where(static one => one.Count > 0).Select(static one => $", {one.Count} {one.Text}"));
        return $"{start}{Quantity.Count(report.Tests.Count, "test")}, {Quantity.Count(runs, "run")} in {Quantity.Time(report.Elapsed)}: "
            + $"{Quantity.Count(ranks[FindingRank.Error].Count(), "error")}, "
            + $"{Quantity.Count(ranks[FindingRank.Warning].Count(), "warning")}{rest}.";
    }

    private static void WriteCoverage(SuiteReport report, TextWriter output, ReportDetail detail)
    {
        WriteSkipped(report, output);
        output.WriteLine();
        string[] exercised = report.HasOnlyTrials ? [] : ExerciseText.Sentences(report.Counters);
        Array.ForEach([.. exercised, .. RouteText.Lines(report, detail), .. GapText.Lines(report.Counters)], output.WriteLine);
        WriteRequestNotes(report.RequestNotes, output, detail);
        WriteFaults(report.Tests, output);
        PreemptionText.Lines(report).ToList().ForEach(output.WriteLine);
        foreach (NameList list in detail == ReportDetail.Page ? [] : ListsOf(report))
        {
            output.WriteLine($"{list.Label}: {TestText.Line(FindingText.List(list.Names))}");
        }

        if (detail == ReportDetail.Whole && MinorOf(report).SelectMany(static one => one.Routes).Distinct().ToArray() is [_, ..] routes)
        {
            string list = TestText.Line(FindingText.List(routes));
            output.WriteLine($"Minor findings that leave the data correct, which --fail-on warning shows: {list}");
        }

        if (InPackages(report) is [_, ..] foreign)
        {
            string list = FindingText.List([.. foreign.SelectMany(static one => one.Routes).Distinct()], PackageRoutesMax);
            output.WriteLine($"In the routes of packages ({Quantity.Count(foreign.Length, "finding")}): {TestText.Line(list)}");
        }

        report.BaselineNotes.ToList().ForEach(output.WriteLine);
        WriteAssumed([.. RanksOf(report)[FindingRank.Error]], output);
    }

    private static void WriteRequestNotes(IEnumerable<string> notes, TextWriter output, ReportDetail detail)
    {
        int refusals = 0, refusalsMax = detail switch { ReportDetail.Brief => RefusalsMax, ReportDetail.Page => 0, _ => int.MaxValue };
        foreach (string note in notes)
        {
            if (!GeneratedSuite.IsRefusal(note) || ++refusals <= refusalsMax)
            {
                output.WriteLine(TestText.Line(note));
            }
        }
    }

    private static void WriteAssumed(TestFinding[] errors, TextWriter output)
    {
        int assumed = errors.Count(static one => one.IsAssumed), tolerated = errors.Count(static one => one.IsTolerated);
        if (assumed > 0)
        {
            string gate = tolerated > 0 ? $"has let {tolerated} pass" : "lets those with an assumption pass";
            output.WriteLine($"Errors: {errors.Length - assumed} witnessed, {assumed} with an assumption. --fail-on witnessed {gate}.");
        }
    }

    /// <summary>The lists of tests that the report only mentions.</summary>
    public static IEnumerable<NameList> ListsOf(SuiteReport report)
    {
        IEnumerable<string> Found(Func<TestFinding, bool> has) => report.Findings.Where(one => !one.IsAccepted && has(one)).Select(NameOf);
        IEnumerable<string> Harmless(TestVerdict verdict) => Found(one => one.IsMinor && one.Result.Verdict == verdict);
        IEnumerable<string> Ran(Func<TestTotals, bool> has) => report.Tests.Where(has).Select(static one => one.Test.Name);
        ILookup<bool, string> unfinished = report.Unfinished.ToLookup(static one => one.IsSlow, static one => one.Test.Name);
        (string Label, IEnumerable<string> Tests)[] notes =
        [
            ("Leaks that touch nothing shared, which --fail-on leak shows", Harmless(TestVerdict.Leak)),
            ("Races that only publish an object, which --fail-on race shows", Harmless(TestVerdict.DataRace)),
            ("Set aside as slow", unfinished[true].Concat(Ran(static one => one.IsSetAside))),
            ("Not reached in time", unfinished[false]),
            ("No time for a second seed", Ran(static one => one.LacksSeeds)),
            ("No time to shrink and explain", Found(static one => one.IsUnreviewed)),
            ("Failed because of --fail-on", Found(static one => one.IsForbidden)),
        ];
        foreach ((string label, IEnumerable<string> tests) in notes)
        {
            if (tests.Distinct().ToArray() is [_, ..] names)
            {
                yield return new($"{label} ({Quantity.Count(names.Length, "test")})", names);
            }
        }
    }

    private static void WriteSkipped(SuiteReport report, TextWriter output)
    {
        string[] tests = [.. report.Tests.Where(static test => test.Quiet == TestVerdict.Skipped).Select(static test => test.Test.Name)];
        string[] lines = [.. report.Skipped.Select(static one => $"the project {one.Name}: {one.Reason}"), FindingText.List(tests)];
        if (lines is not [""])
        {
            output.WriteLine();
            output.WriteLine("Skipped:");
        }

        foreach (string line in lines.SelectMany(static text => TestText.Lines(text, 1)))
        {
            output.WriteLine($"  {line}");
        }
    }

    private static void WriteFaults(IReadOnlyList<TestTotals> tests, TextWriter output)
    {
        FaultTotals[] listed = [.. tests.Select(static test => test.Faults).Where(static faults => faults.Runs > 0)];
        if (listed.All(static faults => faults.Aimed == 0))
        {
            return;
        }

        int tried = listed.Sum(static faults => faults.Tried), aimed = listed.Sum(static faults => faults.Aimed);
        int drawn = listed.Sum(static faults => faults.Runs) - listed.Length - tried;
        output.WriteLine($"Faults in {listed.Count(static faults => faults.Aimed > 0)} of {Quantity.Count(tests.Count, "test")}: "
            + $"{tried} of {aimed} faults at calls were tried, and random faults in {Quantity.Count(drawn, "run")}.");
    }

    /// <summary>One object that is never disposed can outlive every test of a class.</summary>
    public static IEnumerable<TestFinding> WithLeaksMerged(IEnumerable<TestFinding> findings) => findings.Index()
        .GroupBy(
            static one => (one.Item.Assembly, one.Item.Rank, one.Item.Result.Signature, one.Item.Result.IsOfLateWork ? -1 : one.Index),
            static one => one.Item)
        .Select(static same => same.First() with { OtherTests = [.. same.First().OtherTests, .. same.Skip(1).Select(NameOf)] });

    /// <summary>Keeps the first frames of each stack, so that a message with several stacks shows all of them.</summary>
    private static TestRunResult Shortened(TestRunResult result)
    {
        string[] lines = result.Message.Split('\n');
        bool IsFrame(int index) => index >= 0 && TestFailureText.IsFrame(lines[index]);
        IEnumerable<string> kept = lines.Where((_, index) => !Enumerable.Range(index - FramesMax, FramesMax + 1).All(IsFrame));
        return result with { Message = string.Join('\n', kept) };
    }

    /// <summary>Tests with the same reason are listed together, since one missing service can affect hundreds.</summary>
    private static void WriteApart(string heading, IEnumerable<TestFinding> findings, TextWriter output)
    {
        static string ReasonOf(TestFinding finding) => (TestText.Headline(finding.Result.Message) ?? "No reason is known.")
            + string.Concat(finding.Result.Explanation.SelectMany(static why => TestText.Lines(why, 1), static (_, why) => $"\n    {why}"))
            + string.Concat(finding.Differences.Select(static difference => $"\n    Possible cause: in the simulator, {difference}."));
        IGrouping<string, TestFinding>[] reasons = [.. findings.GroupBy(ReasonOf)];
        if (reasons.Length > 0)
        {
            output.WriteLine();
            output.WriteLine(heading);
        }

        foreach (IGrouping<string, TestFinding> reason in reasons)
        {
            output.WriteLine($"  {TestText.Line(FindingText.List([.. reason.Select(NameOf)]))}");
            output.WriteLine($"    {reason.Key}");
        }
    }

    private static string NameOf(TestFinding finding) => finding.Test;
}
