using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Writes the elements of an import in batches, first all nodes and then all edges.</summary>
internal interface IElementWriter
{
    /// <summary>Writes the next node. Its id is known after <see cref="FinishAsync"/>.</summary>
    ValueTask AddAsync(ImportFile file, SourceNode node, CancellationToken cancellationToken);

    /// <summary>Writes an edge between two nodes that exist.</summary>
    ValueTask AddAsync(ImportFile file, SourceEdge edge, ElementId from, ElementId to, CancellationToken cancellationToken);

    /// <summary>Ends the current batch; the next element starts a new one.</summary>
    ValueTask EndBatchAsync(CancellationToken cancellationToken);

    /// <summary>Ends the batch, and returns when everything is applied.</summary>
    Task FinishAsync(CancellationToken cancellationToken);
}
