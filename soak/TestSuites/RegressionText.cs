using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Regressions;

namespace SimGraph.Soak.TestSuites;

/// <summary>Words the regression tests of a finding for the terminal, the page and <c>shrink --test</c>.</summary>
internal static class RegressionText
{
    public const string Reference =
        $"A regression test runs without the simulator. Its project needs: dotnet add package {PrintedTest.Package} --prerelease";

    /// <summary>The named lines after its command; none if it has no test.</summary>
    public static IEnumerable<KeyValuePair<string, string>> NotesOf(TestFinding finding) =>
        from one in WithTests(finding)
        from line in InstructionsOf(one).Prepend(one.Regression!.Code!).Index()
        select KeyValuePair.Create(line.Index == 0 ? "regression" : string.Empty, line.Item);

    /// <summary>The same if it has none.</summary>
    public static IEnumerable<KeyValuePair<string, string>> ObstacleNotesOf(TestFinding finding) =>
        finding.Regression?.Obstacle is { } obstacle ? [new("no test", TestText.Line($"because {obstacle}"))] : [];

    /// <summary>Its tests, each after its instructions as comments; empty if it has none.</summary>
    public static string SourceOf(TestFinding finding) => string.Join(
        "\n\n",
        from one in WithTests(finding)
        let comments = InstructionsOf(one).Append(Reference).Select(static line => $"// {line}\n")
        select string.Concat(comments) + one.Regression!.Code);

    /// <summary>Says why it, or an error that it stands for, has no test.</summary>
    public static IEnumerable<string> ObstaclesOf(TestFinding finding) =>
        from one in finding.SameColumn.Prepend(finding)
        where one.Regression?.Obstacle is not null
        let subject = finding.SameColumn is [] ? "this finding" : $"\"{FindingText.TitleOf(one)}\""
        select TestText.Line($"{PrintedTest.Package} has no test for {subject}, because {one.Regression!.Obstacle}.");

    private static IEnumerable<TestFinding> WithTests(TestFinding finding) =>
        finding.SameColumn.Prepend(finding).Where(static one => one.Regression?.Code is not null);

    private static IEnumerable<string> InstructionsOf(TestFinding finding)
    {
        IEnumerable<string> instructions = finding.Regression!.Instructions;
        if (finding.Regression.GeneratedFile is { } name)
        {
            // The test may belong to another trial than the shown one, and so play another file.
            string source = Path.GetFileName(finding.RequestFile) == name ? finding.RequestFile! : $"the generated file {name}";
            instructions = instructions.Append($"Copy {source} into the folder of the web project.");
        }

        return instructions.Select(TestText.Line);
    }
}
