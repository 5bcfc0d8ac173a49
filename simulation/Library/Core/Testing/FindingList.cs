using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using static System.FormattableString;

namespace SimGraph.Simulation.Testing;

/// <summary>The end of a failing test's message: its other findings, and how to accept one.</summary>
internal static class FindingList
{
    private const int ListedMax = 20, LinesMax = 3, LineLengthMax = 240;

    /// <param name="findings">All findings, the worst first.</param>
    /// <param name="shown">The violation that has the full report; null if that is none of them.</param>
    /// <param name="acceptanceOf">Returns the code that accepts a name, which is given as a literal.</param>
    /// <param name="areSchedules">Whether the findings have the numbers of Coyote's schedules in place of seeds.</param>
    public static string Of(
        IReadOnlyList<CountedFinding> findings, Violation? shown, Func<string, string> acceptanceOf, bool areSchedules = false)
    {
        CountedFinding? own = shown is null ? null
            : findings.FirstOrDefault(one => RunFindings.NameOf(one.First) == RunFindings.NameOf(shown));
        CountedFinding[] others = [.. findings.Where(one => !ReferenceEquals(one, own))];
        List<string> paragraphs = [];
        if (others is not [])
        {
            IEnumerable<string> lines = others.Take(ListedMax).SelectMany(one => LinesOf(one, areSchedules))
                .Concat(others.Length > ListedMax ? [Invariant($"  and {others.Length - ListedMax} more")] : []);
            string? repeats = areSchedules ? null : $". {TestVariables.SeedName} repeats a seed";
            paragraphs.Add($"Other findings, the worst first{repeats}:\n{string.Join('\n', lines)}");
        }

        if (RunFindings.CanBeAccepted(shown ??= others[0].First))
        {
            string which = others is [] ? "this finding" : "a finding, pass its name, in which * stands for any text";
            paragraphs.Add($"To accept {which}: {acceptanceOf(LiteralOf(shown))}");
        }

        return string.Concat(paragraphs.Select(static paragraph => $"\n\n{paragraph}"));
    }

    private static string LiteralOf(Violation violation) => "\"" + RunFindings.NameOf(violation)
        .Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal) + "\"";

    private static IEnumerable<string> LinesOf(CountedFinding finding, bool areSchedules)
    {
        Violation violation = finding.First;
        (string run, string seed) = areSchedules ? ("schedule", "first in schedule") : ("run", "first seed");
        string runs = Invariant($"{finding.Runs} {run}{(finding.Runs == 1 ? null : "s")}");
        string kind = violation.Class.ToString().ToUpperInvariant();
        yield return Invariant($"  {kind} {LiteralOf(violation)} in {runs}, {seed} {finding.Seed}");

        // The further lines of a leak are about other work.
        foreach (string line in violation.Message.Split('\n').Take(violation.Leak is null ? LinesMax : 1))
        {
            yield return $"    {(line.Length > LineLengthMax ? $"{line[..LineLengthMax]}…" : line).Trim()}";
        }

        if (violation.Thrower?.Source is { } source)
        {
            yield return $"    at {source}";
        }
    }
}
