using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Operations that are applied atomically.</summary>
/// <param name="file">The file that the operations come from.</param>
/// <param name="firstNode">The number of the first node in the batch; the others are consecutive.</param>
internal sealed class ImportBatch(ImportFile file, int firstNode)
{
    /// <summary>The number of operations that precede the batch in its command; see <see cref="ImportLane"/>.</summary>
    public const int OperationsBefore = 2;

    private readonly List<GraphOperation> _operations = [];
    private readonly List<long> _lines = [];

    public int Count => _operations.Count;

    /// <summary>The approximate size of the operations in bytes.</summary>
    public long Bytes { get; private set; }

    /// <summary>The index of the log entry that applied the batch; 0 until then.</summary>
    public ulong LogIndex { get; private set; }

    /// <summary>The id of the element that the last operation created.</summary>
    public ElementId Last => ElementId.Of(LogIndex, OperationsBefore + Count - 1);

    public void Add(GraphOperation operation, long bytes, long line)
    {
        _operations.Add(operation);
        _lines.Add(line);
        Bytes += bytes;
    }

    /// <summary>The number of elements that the operations create.</summary>
    public int Created => _operations.Count(static operation => operation is CreateNode or CreateEdge);

    public GraphCommand Command(GraphOperation guard, GraphOperation mark, GraphOperation count) =>
        new([guard, mark, .. _operations, count]);

    /// <summary>Marks the batch as applied, and derives the ids of its nodes from the log index.</summary>
    public void Complete(ulong logIndex, ElementId[] nodes)
    {
        LogIndex = logIndex;
        for (int i = 0; i < _operations.Count && _operations[i] is CreateNode; i++)
        {
            nodes[firstNode + i] = ElementId.Of(logIndex, OperationsBefore + i);
        }
    }

    /// <summary>Creates the exception that names the line that the cluster refused.</summary>
    public ImportException Refused(GraphOutcome outcome) =>
        ImportException.Refused(file, _lines[Math.Clamp(outcome.FailedOperation - OperationsBefore, 0, Count - 1)], outcome.Error);
}
