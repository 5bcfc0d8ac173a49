// The weights follow the size of a part, and how much of it no other scenario reaches. They were not fitted to any planted defect.

using SimGraph.Properties.Interleavings;

namespace SimGraph.Properties;

/// <summary>What <c>run</c>, <c>explore</c>, <c>soak</c> and CI search if no scenario is named.</summary>
internal static class ScenarioMix
{
    /// <summary>
    /// Each scenario gets CPU time in proportion to its weight. They start in this order: the failures of lower layers are the easiest to
    /// read, and the later scenarios reuse their compiled code.
    /// </summary>
    public static IReadOnlyList<(string Scenario, int Weight)> Weights { get; } =
    [
        ("primitives", 1),
        ("consensus", 7),
        ("storage-wal", 6),
        ("storage-lsm", 11),
        ("storage-kv", 2),
        ("storage-audit", 5),
        ("storage-graph", 6),
        ("query", 4),
        ("discovery", 3),
        ("cluster", 35),
        ("fanout", 9),
        ("backup", 7),
        ("http", 7),
    ];

    /// <summary>Scenarios that only select among the runs of those in the table.</summary>
    public static IReadOnlyList<string> Presets { get; } = ["storage"];

    /// <summary>Programs that test the simulator, and not the database.</summary>
    public static IReadOnlyList<string> Toys { get; } =
        ["mailboxes", .. InterleavingScenarios.Broken.Concat(InterleavingScenarios.Repaired).Select(static toy => toy.Name)];
}
