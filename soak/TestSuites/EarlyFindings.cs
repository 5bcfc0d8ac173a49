using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Rules.Findings;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.TestSuites;

/// <summary>Announces the findings of a search before its report. No line begins like one of the report, which scripts count.</summary>
internal sealed class EarlyFindings(FindingFiles files)
{
    private readonly List<TestFinding> _announced = [];

    /// <summary>Saves the recording of a finding, and returns the lines to print.</summary>
    public string[] Announce(TestFinding finding)
    {
        _announced.Add(finding);
        string rank = finding.Rank == FindingRank.Error ? "an error" : "a warning";
        string heading = $"Found {rank} at {PlaceOf(finding)}: {FindingText.TitleOf(finding)}";
        return [.. TestText.Lines(heading, 1), $"  {TestText.Line(Save(finding))}"];
    }

    /// <summary>Returns a line for each announced finding that the report does not show.</summary>
    public IEnumerable<string> Withdrawn(SuiteReport report) =>
        from early in _announced
        let final = report.Findings.FirstOrDefault(one => HaveSameCause(early, one))
        where final is null or { IsAccepted: true }
        let reason = final is null ? "Explained by another finding" : "Accepted by the baseline"
        from line in TestText.Lines($"{reason}: {FindingText.TitleOf(early)}", 1)
        select line;

    private static bool HaveSameCause(TestFinding early, TestFinding final) => early.Result.Signature == final.Result.Signature
        || (early.Request?.Verdict.Site is { } site && site == final.Request?.Verdict.Site);

    private static string PlaceOf(TestFinding finding)
    {
        if (finding.Request is not { } request)
        {
            return finding.Result.Frames.Select(static frame => frame.Place).OfType<string>().FirstOrDefault(finding.Test);
        }

        if (request.BlamedFrames is [{ Place: { } place }, ..])
        {
            return place;
        }

        RequestStory story = request.Story();
        return story.Deciding is { } call ? story.Places.TextOf(call) : finding.Test;
    }

    private string Save(TestFinding finding)
    {
        try
        {
            return ReproduceCommand.For(finding.Artifact!.SaveAs(files.Reserve(finding) + RunArtifact.Extension));
        }
        catch (Exception exception) when (exception is ArtifactException or ArgumentException)
        {
            return $"It has no recording: {exception.Message}";
        }
    }
}
