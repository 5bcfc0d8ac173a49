namespace SimGraph.Simulation.Linearizability.Explanations.Picture;

/// <summary>An operation as it is drawn.</summary>
/// <param name="Lane">The name of the lane, which is the operation's client.</param>
/// <param name="Label">The short description.</param>
/// <param name="Hover">The full description.</param>
/// <param name="From">The start time.</param>
/// <param name="To">The end time; <see cref="long.MaxValue"/> if the operation never ended.</param>
/// <param name="Kind">The drawing style.</param>
internal sealed record Bar(string Lane, string Label, string Hover, long From, long To, BarKind Kind)
{
    /// <summary>The position in the linearization of the operations before the break; 0 for none.</summary>
    public int Order { get; init; }
}
