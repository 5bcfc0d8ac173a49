// An import writes its batches in several lanes: batch N goes to lane N mod 8, and each lane has one request in flight. The content of a
// batch depends only on the files, so a lane only needs to know how many of its batches have been applied.
//
// Each command starts with two operations on the import's record node. The first advances the lane's counter by compare-and-set, and fails
// the entire command if the counter has an unexpected value. A batch is therefore applied once, even if an interrupted import still has a
// request in flight. The second creates a marker edge whose id reveals the log index, and thereby the ids of all nodes in the batch.
// A last operation counts the created elements, so that a later attempt notices if one was deleted.

using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Applies every eighth batch, sequentially.</summary>
/// <param name="number">The zero-based lane number.</param>
/// <param name="record">The import's record.</param>
/// <param name="connection">Used only by this lane while a batch is in flight.</param>
/// <param name="nodes">Receives the ids of the created nodes.</param>
internal sealed class ImportLane(int number, ElementId record, IGraphConnection connection, ElementId[] nodes)
{
    private readonly string _name = RecordFormat.MarkerOf(number);
    private readonly List<ElementId> _marks = [];
    private Task _pending = Task.CompletedTask;
    private int _given;

    /// <summary>The number of this lane's batches that have been applied.</summary>
    public int Applied => _marks.Count;

    /// <summary>The log indexes of those batches.</summary>
    public IEnumerable<ulong> Batches => _marks.Select(static mark => mark.LogIndex);

    /// <summary>Reads which batches are applied.</summary>
    public async Task LoadAsync(CancellationToken cancellationToken)
    {
        bool more = true;
        while (more)
        {
            ElementId after = _marks.Count > 0 ? _marks[^1] : default;
            GraphAnswer answer = await connection.ReadAsync(
                new Neighbours(record, EdgeDirection.Outgoing, _name, after), cancellationToken);
            if (answer is not NeighboursAnswer marks)
            {
                throw ImportRecord.Gone();
            }

            _marks.AddRange(marks.Neighbours.Select(static mark => mark.Edge));
            more = marks.More;
        }
    }

    /// <summary>Starts the next batch once the previous one has been applied.</summary>
    public async ValueTask ApplyAsync(ImportBatch batch, CancellationToken cancellationToken)
    {
        await _pending;
        int position = _given++;
        if (position < _marks.Count)
        {
            batch.Complete(_marks[position].LogIndex, nodes);
            return;
        }

        _pending = WriteAsync(batch, position, cancellationToken);
    }

    /// <summary>Completes when no request is in flight, and rethrows any failure.</summary>
    public Task FinishAsync() => _pending;

    private async Task WriteAsync(ImportBatch batch, int position, CancellationToken cancellationToken)
    {
        PropertyValue before = PropertyValue.From((long)position);
        GraphOutcome outcome = await connection.WriteAsync(
            batch.Command(
                new CompareAndSetNodeProperty(record, RecordFormat.CounterOf(number), before, PropertyValue.From(position + 1L)),
                new CreateEdge(record, record, _name, PropertyMap.Empty),
                new IncrementNodeProperty(record, RecordFormat.ElementsKey, batch.Created)),
            cancellationToken);
        if (outcome.IsApplied)
        {
            _marks.Add(outcome.Results[1].Element);
        }
        else if (outcome.Error == GraphError.Conflict)
        {
            // A request from an interrupted import arrived late, or another client is running the same import.
            await LoadAsync(cancellationToken);
        }
        else if (outcome.FailedOperation < ImportBatch.OperationsBefore)
        {
            throw ImportRecord.Gone();
        }
        else
        {
            throw batch.Refused(outcome);
        }

        batch.Complete(position < _marks.Count ? _marks[position].LogIndex : throw ImportRecord.Gone(), nodes);
    }
}
