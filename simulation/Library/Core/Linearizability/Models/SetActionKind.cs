namespace SimGraph.Simulation.Linearizability.Models;

internal enum SetActionKind
{
    Add,

    Remove,

    Contains,

    /// <summary>What a read of the whole set says about one element.</summary>
    Read,
}
