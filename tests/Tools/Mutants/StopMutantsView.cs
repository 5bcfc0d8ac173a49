using System.Globalization;

namespace SimGraph.Soak.Tools.Mutants;

/// <summary>Prints the results of mistakes in stop paths, which only the FsCheck properties try.</summary>
internal static class StopMutantsView
{
    private const double FoundTarget = 0.95;

    public static void Write(MutantsResult result, TextWriter output)
    {
        output.WriteLine();
        output.WriteLine("| mistake | found | survived | not tried |");
        output.WriteLine("|---|---|---|---|");
        foreach ((string name, MutantsResult kind) in GenericMutantsView.ByKind(result))
        {
            output.WriteLine(
                $"| {name} | {kind.Count(DefectVerdict.FoundByTest)} | {kind.Count(DefectVerdict.Survived)} | "
                    + $"{kind.Count(DefectVerdict.NotTried)} |");
        }

        GenericMutantsView.WriteLists(result, "Found:", output);
        output.WriteLine();

        // If the properties fail without any mistake, only the found ones have a verdict, and their share says nothing.
        int found = result.Count(DefectVerdict.FoundByTest);
        int tried = found + result.Count(DefectVerdict.Survived);
        if (result.Interrupted || tried == 0 || result.Count(DefectVerdict.NotTried) > 0)
        {
            output.WriteLine($"- incomplete: {found} are found, but not all were tried");
            return;
        }

        output.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"- {(found >= FoundTarget * tried ? "met" : "missed")}: at least {FoundTarget:0 %} are found: {found} of {tried}, "
                + $"{(double)found / tried:0.0 %}"));
    }
}
