namespace SimGraph.Simulation.Linearizability.Models;

/// <summary>The operations of a key-value store.</summary>
internal enum KeyValueActionKind
{
    /// <summary>Reads the value; empty if the key was never written.</summary>
    Get,

    Put,

    Append,
}
