using SimGraph.Properties.Linearizability.Formats;
using SimGraph.Properties.Linearizability.Models;
using SimGraph.Simulation.Linearizability;

namespace SimGraph.Properties;

/// <summary>The kinds of histories that can be checked (docs/reference/histories.md).</summary>
internal static class HistoryCatalog
{
    public static IReadOnlyList<HistoryModel> All { get; } =
    [
        .. WorkloadModels.All,
        new(
            "graph",
            "nodes, number properties and links, as the simulator writes it",
            static (title, lines, limits) => JudgedHistory.Of(new GraphModel(), GraphHistoryReader.Read(lines), title, limits)),
    ];
}
