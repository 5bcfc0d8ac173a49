using SimGraph.Soak.Nightly.Suites;

namespace SimGraph.Soak.Commands.Coyote;

/// <summary>A row of the report of <c>simgraph coyote</c>.</summary>
/// <param name="Name">What its tests explore.</param>
/// <param name="Tests">Their names in the suite <c>coyote</c>.</param>
internal sealed record ClusterSubject(string Name, IReadOnlyList<string> Tests)
{
    public static IReadOnlyList<ClusterSubject> ThreeNodes { get; } =
    [
        new("election", ["cluster-election", "cluster-leader-change", "cluster-short-terms"]),
        new("replication", ["cluster-replication", "cluster-snapshot", "cluster-crashes"]),
        new("shutdown", ["cluster-clients", "cluster-backup", "cluster-http"]),
    ];

    /// <summary>Whether its tests report the states of their nodes.</summary>
    public bool HasStates { get; private init; } = true;

    /// <summary>Every test of the program that is meant to pass.</summary>
    public static IReadOnlyList<ClusterSubject> All(SuiteProgram program)
    {
        IEnumerable<string> others =
            program.TestsOf(new SuiteChoice(program.Suite, Test: null)).Except(ThreeNodes.SelectMany(static subject => subject.Tests));
        return [.. ThreeNodes, new("components", [.. others]) { HasStates = false }];
    }
}
