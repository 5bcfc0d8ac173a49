namespace SimGraph.Properties.Linearizability.Models;

/// <summary>The graph operations in a history. The names match the line format (docs/formats.md).</summary>
internal enum GraphActionKind
{
    /// <summary>Sets a number property.</summary>
    Set,

    /// <summary>Adds to a number property and returns the sum.</summary>
    Add,

    /// <summary>Reads a number property; 0 if it was never set.</summary>
    Get,

    /// <summary>Creates a node, and a link to it if an owner is named.</summary>
    Create,

    /// <summary>Deletes a node and all links from and to it.</summary>
    Delete,

    /// <summary>Links a node to another; has no effect if the link exists.</summary>
    Link,

    Unlink,

    /// <summary>Reads all nodes that a node is linked to.</summary>
    Neighbours,
}
