using System.Collections.Immutable;
using System.Text.Json;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Computes a value for each node that a search finds, from the edges between these nodes; immutable.</summary>
/// <param name="Kind">The algorithm to run.</param>
public sealed record GraphAlgorithm(AlgorithmKind Kind)
{
    private const int IterationsMax = 1000;

    /// <summary>Restricts the edges to this type; null allows all types.</summary>
    public string? Type { get; init; }

    /// <summary>Conditions on properties of the edges.</summary>
    public ImmutableArray<PropertyFilter> Properties { get; init; } = [];

    /// <summary>The direction in which edges are followed. Ignored for components.</summary>
    public EdgeDirection Direction { get; init; } = EdgeDirection.Outgoing;

    /// <summary>The source nodes for breadth-first search and distances.</summary>
    public ElementFilter? From { get; init; }

    /// <summary>For distances: the edge property that has the weight.</summary>
    public string Weight { get; init; } = "weight";

    /// <summary>For PageRank: the number of iterations, 1 to 1000.</summary>
    public int Iterations { get; init; } = 20;

    /// <summary>For PageRank: the damping factor, 0 to 1.</summary>
    public double Damping { get; init; } = 0.85;

    /// <summary>The name of the computed value in <see cref="GraphSearch.Sort"/>, where it hides a property of that name.</summary>
    public string ResultKey => Kind switch
    {
        AlgorithmKind.Bfs => "depth",
        AlgorithmKind.Components => "component",
        AlgorithmKind.Distances => "distance",
        _ => "rank",
    };

    internal string Name => JsonNamingPolicy.KebabCaseLower.ConvertName(Kind.ToString());

    /// <summary>The edges to follow from a node. Components ignore the direction, so it is enough to see each edge once.</summary>
    internal EdgeStep Edges => new()
    {
        Type = Type, Properties = Properties, Direction = Kind == AlgorithmKind.Components ? EdgeDirection.Outgoing : Direction,
    };

    internal void Validate()
    {
        bool needsSources = Kind is AlgorithmKind.Bfs or AlgorithmKind.Distances;
        GraphSearch.Require(Enum.IsDefined(Kind), "the algorithm is unknown");
        GraphSearch.Require(needsSources == From is not null, $"'{Name}' {(needsSources ? "needs" : "has no")} 'from'");
        GraphSearch.Require(!string.IsNullOrEmpty(Weight), "'weight' is empty");
        GraphSearch.Require(Iterations is >= 1 and <= IterationsMax, $"'iterations' is a number from 1 to {IterationsMax}");
        GraphSearch.Require(Damping is >= 0 and <= 1, "'damping' is a number from 0 to 1");
        (Edges with { Direction = Direction }).Validate();
        From?.Validate();
    }
}
