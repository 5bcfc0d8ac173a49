namespace SimGraph.Soak.Tools.Bench.Storage;

/// <summary>The options of <c>bench storage</c>.</summary>
/// <param name="Rounds">Rounds of each workload. Each round measures every contender once, and the median is reported.</param>
/// <param name="Slice">How long a contender is measured in a round.</param>
/// <param name="Keys">The number of keys in each store.</param>
/// <param name="Folder">The parent of a temporary folder for the files, which is deleted at the end.</param>
/// <param name="Only">Substrings of names. If any are given, only matching contenders and the baseline are measured.</param>
/// <param name="Parts">Whether logs, stores or both are measured.</param>
internal sealed record StorageBenchOptions(
    int Rounds, TimeSpan Slice, int Keys, string Folder, IReadOnlyList<string> Only, StorageBenchParts Parts)
{
    public bool Takes(string name) => Only.Count == 0 || Only.Any(part => name.Contains(part, StringComparison.OrdinalIgnoreCase));
}
