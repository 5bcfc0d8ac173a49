using SimGraph.Storage.Budgets;

namespace SimGraph.Transfer.Importing;

/// <summary>The memory of one import. It reads one file and one element at a time, so only the largest of each counts.</summary>
internal sealed class ImportMemory(MemoryLease lease)
{
    /// <summary>Holds what stays until the end: the ids of the nodes.</summary>
    public MemoryLease Lease => lease;

    /// <summary>The part of a file that is read ahead, and the batches that are made from it.</summary>
    public MemoryPeak Blocks { get; } = new(lease);

    /// <summary>The buffers of the parser, and the values of one element.</summary>
    public MemoryPeak Element { get; } = new(lease);

    /// <summary>The columns of a table, or the keys of a GraphML file.</summary>
    public MemoryPeak Header { get; } = new(lease);
}
