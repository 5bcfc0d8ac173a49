using System.Globalization;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.TestSuites;

// This is where a finding becomes text. The terminal, result files, the baseline and soak sessions all read the Finding that it returns,
// as they do for scenarios, and the page takes its title and explanation from here. So all outputs use the same words.
/// <summary>Describes a failure of tests as a <see cref="Finding"/>: what failed, why, and the story.</summary>
internal static class FindingText
{
    private const int NamesMax = 5, RequestsMax = 12;

    public static Finding Describe(TestFinding found) => Abridge(found, int.MaxValue);

    /// <param name="found">The failure.</param>
    /// <param name="linesMax">Limits the message and the explanation, each by itself.</param>
    public static Finding Abridge(TestFinding found, int linesMax)
    {
        TestRunResult result = found.Result;
        Violation violation = TestResults.ViolationOf(result, result.Step, TimeSpan.Zero) with { Name = found.Test };
        string? recording = found.Run.HasNoCommand ? null : found.Recording;
        var finding = new Finding(violation, found.Rank)
        {
            Suite = found.Assembly,
            Subject =
                result.Verdict is TestVerdict.DataRace or TestVerdict.ServerError || found.IsOfRequest ? Finding.AnySubject : found.Test,
            Rule = $"{result.Verdict}",
            Signatures = [.. found.Signatures.Select(signature => $"{result.Verdict} {signature}")],
            Heading = $"{LabelOf(found)}: {TitleOf(found)}",
            Basis = found.Basis,
            Displaced = found.Displaced is { } displaced ? Describe(displaced) : null,
            Story = Story(found, linesMax),
            Locations = found.SameColumn.Prepend(found).SelectMany(LocationsOf).Distinct(),
            Routes = found.IsOfRequest ? [.. found.Routes.Select(static route => route.ToString())] : [],
            Command = found.Command,
            Notes = [new("recording", recording ?? string.Empty)],
        };
        if (found.Run.IsSimultaneous)
        {
            return finding with { Violation = violation with { Name = result.Signature, Detail = null } };
        }

        return found.Request is not { } request ? finding : finding with
        {
            Violation = violation with { Name = request.Verdict.Cause, Detail = null },
            Rule = request.Verdict.Rule.Name,
            OtherRules = request.OtherRules,
            Doubts = request.Doubts,
        };
    }

    /// <summary>The lines of the report without its values, and without its calls or events, which the page draws.</summary>
    public static IEnumerable<string> Explain(TestFinding finding) => Explain(finding, int.MaxValue).Concat(Others(finding));

    /// <summary>The line with which a finding about a request opens; null for any other finding.</summary>
    public static string? ValuesOf(TestFinding finding) =>
        TestText.Lines(finding.Request?.Verdict.Values ?? string.Empty, 1).FirstOrDefault();

    public static string List<T>(IReadOnlyList<T> names, int max = NamesMax) =>
        $"{string.Join(", ", names.Take(max))}{(names.Count > max ? $" and {names.Count - max} more" : string.Empty)}";

    public static string LabelOf(TestFinding finding) => finding.IsAccepted ? "accepted" : Finding.LabelOf(finding.Rank);

    public static string TitleOf(TestFinding finding) => finding switch
    {
        { Request: { } request } => request.Verdict.Title,
        { Result.Stop: { } stop } => stop.Title,
        { Result.Verdict: TestVerdict.ServerError } => $"{finding.Routes[0]} answers with status 500",
        { Run.IsSimultaneous: true } => $"{finding.Run.Target!.Route} {VerbOf(finding.Result)}",

        // Such a run does not count as a failure, so it has no frequency.
        { Result.Verdict: TestVerdict.NotSimulated } => $"{finding.Test} {VerbOf(finding.Result)}",
        _ => $"{finding.Test} {VerbOf(finding.Result)} {FrequencyOf(finding)}",
    };

    private static string VerbOf(TestRunResult result) => result.Verdict switch
    {
        TestVerdict.Hung => result.IsDeadlock ? "deadlocks" : "hangs",
        TestVerdict.CollectionRace => "uses a collection without synchronization",
        TestVerdict.UnobservedException => "ignores a failed task",
        TestVerdict.DataRace => "has a data race",
        TestVerdict.Leak => "leaks a resource",
        TestVerdict.NotSimulated => "cannot be simulated",
        TestVerdict.NotRepeatable => "runs differently",
        _ => "fails",
    };

    private static string FrequencyOf(TestFinding finding)
    {
        if (finding.Runs == 0)
        {
            return $"with seed {finding.Run.Seed}";
        }

        if (finding.Prerequisites.Count > 0)
        {
            return "when it runs alone";
        }

        string runs = Quantity.Count(finding.Runs, finding.Run.Tests.Count > 1 ? "combined run" : "run");
        string? faults = finding.Run.Faults.Count > 0 ? " under faults" : null;
        return $"in {Quantity.Count(finding.Failures)} of {runs}{faults}{MarginOf(finding)}";
    }

    private static string? MarginOf(TestFinding finding) => finding.Margin is not { } margin ? null
        : $", with a margin of {(finding.Smallest is null ? "at most " : null)}{Quantity.Count((long)margin.TotalMilliseconds)} ms";

    private static IEnumerable<SourceLocation> LocationsOf(TestFinding finding)
    {
        if (finding.Request is { } request)
        {
            return request.BlamedFrames.Concat(request.Story().Frames).Concat(request.Verdict.ExceptionFrames.Except(request.BlamedFrames))
                .Select(finding.Sources.At).OfType<SourceLocation>();
        }

        IEnumerable<SourceLocation> ofStacks = finding.Result.Frames.Select(finding.Sources.At).OfType<SourceLocation>();
        if (finding.Run.IsSimultaneous || finding.Result.Race is not null)
        {
            return ofStacks;
        }

        // The failure of an ordinary test also has the user's own texts, its message and its logs, which may name any line.
        return finding.Result.Explanation.SelectMany(finding.Sources.In)
            .Concat(ofStacks)
            .Concat(Story(finding, int.MaxValue).SelectMany(finding.Sources.In));
    }

    // Selecting the events is slow, and a baseline does not read them.
    private static IEnumerable<string> Story(TestFinding finding, int linesMax)
    {
        IEnumerable<string> explanation = Explain(finding, linesMax);
        IEnumerable<string> lines = finding switch
        {
            { Request: { } request } =>
                TestText.Lines(string.Join('\n', [request.Verdict.Values, .. request.Story().Lines()]), int.MaxValue).Concat(explanation),
            { Run.IsSimultaneous: true } or { Result.Stop: not null } => explanation,
            _ => explanation.Concat(new FailureReport(TestRecording.Of(finding with { Passing = null })).StoryLines()),
        };
        foreach (string line in lines.Concat(Others(finding)))
        {
            yield return line;
        }
    }

    private static string[] Explain(TestFinding finding, int linesMax) => finding switch
    {
        { Request: { } request } => [.. OfRequest(request, finding, linesMax), .. OriginOf(finding)],
        { Run.IsSimultaneous: true } => [.. SimultaneousText.Story(finding), .. BasisOf(finding), .. SequenceOf(finding)],
        _ => [.. OfTest(finding, linesMax), .. BasisOf(finding), .. SequenceOf(finding)],
    };

    private static string[] BasisOf(TestFinding finding) => finding.Basis is { } basis ? [basis.ToString()] : [];

    private static IEnumerable<string> OriginOf(TestFinding finding) =>
        finding.Result.Http is null ? [.. TestText.Lines($"Test: {finding.Test}", 1), .. SequenceOf(finding)] : SequenceOf(finding);

    private static IEnumerable<string> SequenceOf(TestFinding finding)
    {
        if (finding.Result.Http is { } sent)
        {
            string earlier = sent.Sequence is [] ? "the start" : List(sent.Sequence, RequestsMax);
            yield return TestText.Line($"After: {earlier}    {finding.RequestFile ?? finding.Test}");
        }

        if ((finding.Result.Http?.Replaced ?? finding.Result.Substitution?.Replaced) is [_, ..] replaced)
        {
            yield return TestText.Line($"Replaced: {string.Join("; ", replaced)}");
        }
    }

    public static string[] Others(TestFinding finding) =>
        AlsoOf(finding) is [_, ..] others ? [$"Also: {TestText.Line(List(others))}", .. OfSameColumn(finding)] : [.. OfSameColumn(finding)];

    /// <summary>The further tests and routes that have shown it.</summary>
    public static string[] AlsoOf(TestFinding finding) => [.. finding.OtherTests, .. finding.Routes.Skip(1).Select(static one => $"{one}")];

    /// <summary>The same as <see cref="Explain(TestFinding)"/> without the list of <see cref="AlsoOf"/>.</summary>
    public static string[] ExplainOnPage(TestFinding finding) => [.. Explain(finding, int.MaxValue), .. OfSameColumn(finding)];

    private static IEnumerable<string> OfSameColumn(TestFinding shown) => shown.SameColumn.SelectMany(other => OfSameColumn(other, shown));

    // It has only the lines that differ from those of the shown error. Its recording has the calls.
    private static IEnumerable<string> OfSameColumn(TestFinding other, TestFinding shown)
    {
        RequestStory story = other.Request!.Story();
        string? place = story.Deciding is { } call ? story.Places.TextOf(call) : null;
        string[] details = [.. AdviceOf(other).Except(AdviceOf(shown)), .. Others(other), other.Command];
        return details.Where(static line => line is not []).Select(static line => $"  {TestText.Line(line)}")
            .Prepend(TestText.Line($"Same column: {TitleOf(other)}    {place}".TrimEnd()));

        static string[] AdviceOf(TestFinding one) => [.. BasisOf(one), .. one.Request!.Verdict.Advice];
    }

    private static string[] OfRequest(RequestFinding request, TestFinding finding, int linesMax) =>
    [
        .. TestText.Lines(request.Verdict.Explanation, linesMax).SkipWhile(line => line == ValuesOf(finding)),
        .. BasisOf(finding),
        .. request.Verdict.Advice.Select(TestText.Line),
        .. request.OtherRules.Select(static rule => $"Another request of the route breaks the rule {rule}."),
        .. request.Doubts.Except(request.Verdict.Doubts).Select(static doubt => $"Another trial of this finding has the doubt {doubt}."),
        .. request.Verdict.IsError ? [] : AcceptanceOf(request).SelectMany(static (line, index) =>
            TestText.Lines($"{(index == 0 ? "Or accept it in the --baseline file" : "It also needs the line")}: {line}", 1)),
    ];

    private static string[] OfTest(TestFinding finding, int linesMax) =>
    [
        .. MessageOf(finding.Result, linesMax),
        .. TestText.Lines(string.Join('\n', Conditions(finding).Concat(finding.Result.Explanation)), linesMax)
            .Select(static (line, index) => $"{(index == 0 ? "Why:" : "    ")} {line}"),
        .. finding.Result.Race is { } race ? TestText.Lines(OutcomeOf(race), 1) : [],
        .. finding.Result.Stop is null ? [] : TestText.Lines($"Test: {finding.Test}", 1),
    ];

    // A test that fails is reported for its failure, and not for its races.
    private static string OutcomeOf(RaceWarning race) =>
        race.Row is null ? "The assertions of the test have passed." : $"Row: {race.Row}, whose assertions have passed.";

    // The innermost frame remains even if a long message is cut.
    private static string[] MessageOf(TestRunResult result, int linesMax)
    {
        string[] lines = [.. TestText.Lines(result.Message, result.IsDeadlock ? int.MaxValue : linesMax)];
        string[] stack = result.Verdict == TestVerdict.Failed ? Array.FindAll(result.Message.Split('\n'), TestFailureText.IsOfStack) : [];
        string innermost = stack.FirstOrDefault(string.Empty);
        return [.. lines, .. TestText.Lines(innermost, 1).Except(lines)];
    }

    private static string[] AcceptanceOf(RequestFinding request)
    {
        RequestVerdict verdict = request.Verdict;
        if (verdict.AcceptableTable is { } table)
        {
            return [$"table {table}"];
        }

        if (verdict.Rule.IsOfDesign)
        {
            return [$"rule {verdict.Rule.Name}"];
        }

        // Unlike a line for the rule, the lines for its doubts leave the errors of the route in force.
        string? remark = request.Routes.Count > 1 ? " # and such a line for each further route" : null;
        return [.. request.Doubts.Select(doubt => $"doubt {doubt} {request.Plan.Route}{remark}")];
    }

    private static IEnumerable<string> Conditions(TestFinding finding)
    {
        if (finding.Run.Confirmation is var (plan, trial))
        {
            yield return $"{plan.Route} {(trial.Kind is OverlapTrial ? "overlaps with a second request" : "meets a fault")}";
        }

        string[] others = [.. finding.Run.Tests.Select(static test => test.Name).Except([finding.Test])];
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
