using System.Globalization;
using SimGraph.Soak.Database;

namespace SimGraph.Soak.Tools.Mutants;

/// <summary>
/// Prints the results of generated mutants: how many of each kind were found, and the names of the rest. Terminal and document use the same
/// format.
/// </summary>
internal static class GenericMutantsView
{
    private const double FoundTarget = 0.97;

    public static void Write(MutantsResult result, TextWriter output)
    {
        output.WriteLine();
        output.WriteLine("| mistake | found by runs | by unit tests alone | survived | not tried | median CPU seconds |");
        output.WriteLine("|---|---|---|---|---|---|");
        foreach ((string name, MutantsResult kind) in ByKind(result))
        {
            output.WriteLine(Row(name, kind));
        }

        WriteLists(result, "Found by unit tests alone:", output);
        output.WriteLine();
        int byRuns = result.Count(DefectVerdict.Found);
        int byTests = result.Count(DefectVerdict.FoundByTest);
        int found = byRuns + byTests;
        int explored = found + result.Count(DefectVerdict.Survived);
        foreach (string line in MutantsText.Totals(result))
        {
            output.WriteLine($"- {line}");
        }

        if (explored > 0)
        {
            output.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"- {(found >= FoundTarget * explored ? "met" : "missed")}: at least {FoundTarget:0 %} are found: {found} of {explored}, "
                    + $"{(double)found / explored:0.0 %}, {byRuns} of them by runs"));
        }
    }

    /// <summary>The results of each kind of mistake, and then those of all.</summary>
    public static IEnumerable<(string Name, MutantsResult Result)> ByKind(MutantsResult result) => result.Outcomes
        .GroupBy(static outcome => OperatorOf(outcome.Defect))
        .OrderBy(static kind => kind.Key, StringComparer.Ordinal)
        .Select(static kind => (kind.Key, new MutantsResult([.. kind], Interrupted: false)))
        .Append(("all", result));

    /// <summary>Lists the mutants that tests have found, and those that nothing has found.</summary>
    public static void WriteLists(MutantsResult result, string foundTitle, TextWriter output)
    {
        Write(foundTitle, [.. result.Outcomes.Where(static outcome => outcome.Verdict == DefectVerdict.FoundByTest)], output);
        Write(
            "Not found, to be tried again with `--only`:",
            [.. result.Outcomes.Where(static outcome => outcome.Verdict is DefectVerdict.Survived or DefectVerdict.NotTried)],
            output);
    }

    private static void Write(string title, IReadOnlyList<DefectOutcome> outcomes, TextWriter output)
    {
        if (outcomes.Count == 0)
        {
            return;
        }

        output.WriteLine();
        output.WriteLine(title);
        output.WriteLine();
        foreach (DefectOutcome outcome in outcomes)
        {
            output.WriteLine(
                $"- `{outcome.Defect.Patch}`: {outcome.Defect.Title}: {MutantsText.FoundAs(outcome)}{MutantsText.Effort(outcome)}");
        }
    }

    private static string Row(string name, MutantsResult result) =>
        $"| {name} | {result.Count(DefectVerdict.Found)} | {result.Count(DefectVerdict.FoundByTest)} | "
            + $"{result.Count(DefectVerdict.Survived)} | {result.Count(DefectVerdict.NotTried)} | "
            + $"{(result.MedianCpuTime is { } median ? MutantsText.Seconds(median) : "-")} |";

    private static string OperatorOf(PlantedDefect defect) => defect.Patch.Split('-')[^2];
}
