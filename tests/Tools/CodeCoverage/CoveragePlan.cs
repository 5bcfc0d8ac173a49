using SimGraph.Soak.Tools.Mutants.Generic;

namespace SimGraph.Soak.Tools.CodeCoverage;

/// <summary>Decides which seeds of which scenarios run, and in which order.</summary>
/// <param name="scenarios">The names of the scenarios.</param>
/// <param name="seeds">The number of seeds of each scenario.</param>
/// <param name="isQuick">
/// Runs seeds only while a method is missing. A method that the full plan calls is called by the quick plan too, because that ends early
/// only if none is missing.
/// </param>
internal sealed class CoveragePlan(IReadOnlyList<string> scenarios, int seeds, bool isQuick)
{
    private const int QuickBatches = 5;

    /// <summary>The caller runs each batch before it takes the next one.</summary>
    /// <param name="missing">Returns the methods that must still be called, as <c>file:method</c>. Only a quick plan uses it.</param>
    public IEnumerable<(string Scenario, int From, int Runs)> Batches(Func<IReadOnlyList<string>> missing)
    {
        var done = scenarios.Distinct().ToDictionary(static scenario => scenario, static _ => 0, StringComparer.Ordinal);
        while (Next(done, missing) is { } scenario)
        {
            int size = isQuick ? Math.Max(1, SeedsOf(scenario) / QuickBatches) : SeedsOf(scenario);
            int runs = Math.Min(size, SeedsOf(scenario) - done[scenario]);
            yield return (scenario, done[scenario] + 1, runs);
            done[scenario] += runs;
        }
    }

    private static string[] ScenariosFor(string method) =>
        MutationArea.Of($"SimGraph.{method.Split(':')[0].Replace('/', '.')}")?.Scenarios ?? [];

    private string? Next(Dictionary<string, int> done, Func<IReadOnlyList<string>> missing)
    {
        string[] open = [.. scenarios.Where(name => done[name] < SeedsOf(name)).OrderBy(name => (double)done[name] / SeedsOf(name))];
        if (open is [] || done[open[0]] == 0)
        {
            return open.FirstOrDefault();
        }

        // The scenarios of a method's own area are the most likely to call it.
        IReadOnlyList<string> methods = missing();
        return methods.Count == 0 ? null : open.Intersect(methods.SelectMany(ScenariosFor)).FirstOrDefault(open[0]);
    }

    // A run of a storage scenario consists of many worlds.
    private int SeedsOf(string scenario) => scenario.StartsWith("storage", StringComparison.Ordinal) ? Math.Max(1, seeds / 10) : seeds;
}
