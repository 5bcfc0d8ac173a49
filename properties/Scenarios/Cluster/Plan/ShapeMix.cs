// More nodes, clients and load make a run more expensive, but hardly more likely to fail, so cheap shapes are frequent. The http and
// storage scenarios have no such mix, because cheaper shapes find their slowest defects no sooner.

using System.Collections.Immutable;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>How often each shape of a cluster is drawn. All elements of a list are equally likely.</summary>
/// <param name="Nodes">The numbers of initial voters.</param>
/// <param name="Clients">The numbers of clients.</param>
/// <param name="RestlessOneIn">In one of this many runs, the clients do not pause between operations.</param>
/// <param name="PrefersShortRuns">Whether a further fifth of the runs has less than 8 seconds of faults.</param>
internal sealed record ShapeMix(ImmutableArray<int> Nodes, ImmutableArray<int> Clients, int RestlessOneIn, bool PrefersShortRuns = false)
{
    public static ShapeMix Broad { get; } = new([1, 2, 3, 3, 3, 3, 3, 3, 3, 4, 5, 5, 5, 5, 6, 7], [1, 2, 3, 4, 5], RestlessOneIn: 4);

    /// <summary>Prefers the shapes that find the most defects per CPU second, and keeps all others possible.</summary>
    public static ShapeMix Measured { get; } = new(
        [1, 1, 2, 2, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 4, 4, 4, 4, 4, 5, 5, 5, 5, 5, 5, 6, 7],
        [1, 1, 1, 2, 2, 2, 2, 2, 2, 3, 3, 3, 3, 4, 4, 5],
        RestlessOneIn: 8,
        PrefersShortRuns: true);
}
