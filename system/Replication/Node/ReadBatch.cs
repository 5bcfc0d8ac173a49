namespace SimGraph.Replication.Node;

/// <summary>The queries of one turn: they are confirmed together, by one round of heartbeats.</summary>
internal sealed class ReadBatch(ulong context)
{
    /// <summary>Identifies the batch to the consensus core.</summary>
    public ulong Context => context;

    /// <summary>The index to be applied before answering, once confirmed.</summary>
    public ulong Index { get; set; }

    /// <summary>The queries, in order of arrival.</summary>
    public List<PendingRead> Reads { get; } = [];

    public long Bytes { get; private set; }

    public void Add(in PendingRead read)
    {
        Reads.Add(read);
        Bytes += read.Query.Length;
    }
}
