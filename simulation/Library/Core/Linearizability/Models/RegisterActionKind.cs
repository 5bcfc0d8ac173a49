namespace SimGraph.Simulation.Linearizability.Models;

internal enum RegisterActionKind
{
    Read,

    Write,

    CompareAndSet,
}
