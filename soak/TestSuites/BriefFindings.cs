using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Rules.Findings;
using SimGraph.Simulation.Reports;

namespace SimGraph.Soak.TestSuites;

// Every finding keeps its title, its values and its command, however many there are. The rest of the screen goes to their repairs, then to
// their calls, and then to their explanations, each time beginning with the gravest finding. The page and result files have everything.
/// <summary>Shortens the findings of a search so that they fit a screen.</summary>
internal static class BriefFindings
{
    private const int Rows = 40, Columns = 120, Indent = 2, Forms = 4, ExplanationLinesMax = 4;

    /// <param name="findings">The findings, by rank.</param>
    /// <param name="rest">The other lines on the screen.</param>
    public static Finding[] Fit(IEnumerable<TestFinding> findings, IEnumerable<string> rest)
    {
        Finding[][] forms = [.. findings.Select(FormsOf)];
        Finding[] chosen = Array.ConvertAll(forms, static one => one[0]);
        int free = Rows - RowsOf(rest) - chosen.Sum(static one => 1 + RowsOf(one.Lines()));
        for (int form = 1; form < Forms; form++)
        {
            for (int index = 0; index < forms.Length; index++)
            {
                free -= RowsOf(forms[index][form].Lines()) - RowsOf(chosen[index].Lines());
                if (free < 0)
                {
                    return chosen;
                }

                chosen[index] = forms[index][form];
            }
        }

        return chosen;
    }

    private static int RowsOf(IEnumerable<string> lines) => lines.Sum(static line => 1 + ((line.Length - 1) / Columns));

    private static Finding[] FormsOf(TestFinding found)
    {
        Finding whole = SuiteView.Abridge(found);
        string[] explanation = [.. FindingText.Explain(found)];
        if (found.Request is not { } request)
        {
            Finding beginning = With(explanation.Take(ExplanationLinesMax));
            return [With(explanation.Take(1)), beginning, beginning, whole];
        }

        // Under the stand-in for SQL Server, the terminal says why there is no test. Other notes are left to the page.
        whole = whole with { Notes = found.Result.Substitution is null ? [] : [.. RegressionText.ObstacleNotesOf(found)] };
        string? place = request.BlamedFrames.Concat(request.Story().Frames).FirstOrDefault()?.Place;
        string values = TestText.Line($"{FindingText.ValuesOf(found)}    {place}".TrimEnd());
        string[] others = [.. FindingText.Others(found).Where(static line => line[0] != ' ')];
        string[] calls = [.. RequestStory.Brief(request, Columns - Indent).SelectMany(static line => TestText.Lines(line, 1))];

        // The explanation of a warning ends with its condition.
        string? condition = found.IsAssumed ? $"{found.Basis}" : found.Basis is null ? request.Verdict.Explanation.Split('\n')[^1] : null;
        string[] advice = [.. TestText.Lines($"{condition}\nRepair: {request.Verdict.Repair}", int.MaxValue), .. others];
        string[][] stories = [others, advice, [.. calls, .. advice], [.. calls, .. explanation]];
        return Array.ConvertAll(stories, story => With(story.Prepend(values)));

        Finding With(IEnumerable<string> story) => whole with { Story = [.. story] };
    }
}
