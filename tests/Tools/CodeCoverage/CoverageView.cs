using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.Tools.CodeCoverage;

/// <summary>Shows the code that no run executed.</summary>
internal static class CoverageView
{
    public static void WriteComponents(IReadOnlyList<CodeBlock> blocks, TextWriter output)
    {
        output.WriteLine($"\n{"component",-28}{"blocks",8}{"not reached",13}{"reached",10}");
        foreach (IGrouping<string, CodeBlock> component in blocks.GroupBy(static block => block.Component)
            .OrderBy(static group => group.Key, StringComparer.Ordinal).Concat(blocks.GroupBy(static _ => "all")))
        {
            (int all, int reached) = (component.Count(), component.Count(static block => block.IsReached));
            output.WriteLine($"{component.Key,-28}{Quantity.Count(all),8}{Quantity.Count(all - reached),13}{100 * reached / all,8} %");
        }
    }

    /// <summary>One line for each statement, in the form that editors open.</summary>
    public static void WriteLines(IReadOnlyList<CodeBlock> blocks, TextWriter output)
    {
        foreach (IGrouping<(string File, int Line), CodeBlock> line in blocks.GroupBy(static block => (block.File, block.Line))
            .Where(static line => line.Any(static block => !block.IsReached)))
        {
            string what = line.Any(static block => block.IsReached) ? "a branch is not taken" : "not reached";
            output.WriteLine($"system/{line.Key.File}:{line.Key.Line}: {what} ({line.First().Method})");
        }
    }
}
