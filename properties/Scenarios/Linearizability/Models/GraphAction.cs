using System.Collections.Immutable;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Linearizability.Models;

namespace SimGraph.Properties.Linearizability.Models;

/// <summary>An operation on a graph.</summary>
/// <param name="Kind">The kind of operation.</param>
/// <param name="Node">The node that it applies to.</param>
/// <param name="Key">The property of Set, Add and Get; otherwise empty.</param>
internal sealed record GraphAction(GraphActionKind Kind, string Node, string Key = "")
{
    /// <summary>The owner that a created node is linked from, or the other end of a link; null if there is none.</summary>
    public string? Other { get; init; }

    /// <summary>The value to set or add.</summary>
    public long Argument { get; init; }

    public Outcome Outcome { get; init; } = Outcome.Unknown;

    /// <summary>The result of Add or Get.</summary>
    public long Number { get; init; }

    /// <summary>The result of Neighbours, sorted.</summary>
    public ImmutableArray<string> Names { get; init; } = [];

    /// <summary>The property's name in the form NODE.KEY.</summary>
    public string Cell { get; } = Key.Length == 0 ? Node : $"{Node}.{Key}";

    public bool IsOfProperty => Kind is GraphActionKind.Set or GraphActionKind.Add or GraphActionKind.Get;

    /// <summary>Marks the action as successful, without a result.</summary>
    public GraphAction Done() => this with { Outcome = Outcome.Done };

    /// <summary>Marks the action as successful, with a number as its result.</summary>
    public GraphAction Answered(long number) => this with { Outcome = Outcome.Done, Number = number };

    /// <summary>Marks the action as successful, with names as its result.</summary>
    public GraphAction Answered(IEnumerable<string> names) => this with
    {
        Outcome = Outcome.Done,
        Names = [.. names.Order(StringComparer.Ordinal)],
    };

    public bool Equals(GraphAction? other) =>
        other is not null && Kind == other.Kind && Node == other.Node && Key == other.Key && Other == other.Other
            && Argument == other.Argument
        && Outcome == other.Outcome && Number == other.Number && Names.AsSpan().SequenceEqual(other.Names.AsSpan());

    public override int GetHashCode() => (int)StateHash.Of(Node, Argument) ^ (int)Kind;
}
