// A gap that belongs to no route travels as a counter of its run, whose name is the gap. Counters already add up over runs, processes,
// assemblies and the turns of a soak session, and reach every report, so no result needs a member for them.

using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Coverage;

/// <summary>Converts the gaps of whole runs to counters, and back. A guest collects them in <see cref="NotedGaps"/>.</summary>
internal static class RunGaps
{
    private const string Prefix = "gap\t";

    /// <summary>The premise that a gap breaks under <c>--fail-on incomplete</c>.</summary>
    public static KeyValuePair<string, long> Forbidden { get; } =
        Premises.Of(isMet: false, "something was not checked, which --fail-on incomplete forbids");

    public static bool Includes(string counter) => counter.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>The distinct gaps among counters, in the order of their reasons.</summary>
    public static CoverageGap[] In(IEnumerable<KeyValuePair<string, long>> counters)
    {
        IEnumerable<CoverageGap> gaps = counters.Select(static counter => Parse(counter.Key)).OfType<CoverageGap>();
        return [.. gaps.Distinct().OrderBy(static gap => gap.Reason, StringComparer.Ordinal)];
    }

    /// <summary>The reason and the remedy of each gap, as one line.</summary>
    public static string[] Sentences(IReadOnlyDictionary<string, long> counters) =>
        [.. In(counters).Select(static gap => SafeText.Of($"{gap.Reason} {gap.Remedy}").ReplaceLineEndings(" ").TrimEnd())];

    /// <summary>The line of a gap in the message of an error that it may have caused.</summary>
    public static string LineOf(CoverageGap gap) => $"Not checked: {gap.Reason} {gap.Remedy}";

    public static IReadOnlyDictionary<string, long> Add(IReadOnlyDictionary<string, long> counters, params IEnumerable<CoverageGap> gaps)
    {
        KeyValuePair<string, long>[] added = [.. gaps.Select(CounterOf)];
        return added is [] ? counters : Premises.Sum(counters.Concat(added));
    }

    public static RunResult Add(RunResult run, params IEnumerable<CoverageGap> gaps) => run with { Counters = Add(run.Counters, gaps) };

    /// <summary>Whether <c>--fail-on incomplete</c> forbids a gap. It allows those of fixed limits, which no option could lift.</summary>
    public static bool AreForbidden(IEnumerable<KeyValuePair<string, long>> counters) =>
        In(counters).Any(static gap => gap.Kind != GapKind.Limited);

    /// <summary>Makes the campaign of a run inconclusive if the run has a forbidden gap.</summary>
    public static RunResult Forbid(RunResult run) =>
        AreForbidden(run.Counters) ? run with { Counters = Premises.Sum(run.Counters.Append(Forbidden)) } : run;

    private static KeyValuePair<string, long> CounterOf(CoverageGap gap) =>
        new($"{Prefix}{gap.Kind}\t{gap.Reason.Replace('\t', ' ')}\t{gap.Remedy}", 1);

    private static CoverageGap? Parse(string counter)
    {
        if (Includes(counter) && counter.Split('\t', 4) is [_, var name, var reason, var remedy] && Enum.TryParse(name, out GapKind kind))
        {
            return new CoverageGap(kind, reason, remedy);
        }

        return null;
    }
}
