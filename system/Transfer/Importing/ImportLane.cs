// An import writes its batches in several lanes: batch N goes to lane N mod 8, and a lane has one request under way. Which batch has which
// content follows from the files alone, so a lane only needs to know how many of its batches are applied.
//
// Each command begins with two operations on the import's record, a node. The first one changes the lane's counter from the number that the
// importer knows to the next one, and refuses the whole command if the counter has another value: so a batch is applied once, even if
// an interrupted import still has a request on its way. The second one creates an edge whose id tells the log entry, and with it the ids of
// all nodes of the batch.

using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Applies every eighth batch, one after the other.</summary>
/// <param name="number">From 0.</param>
/// <param name="record">The import's record.</param>
/// <param name="connection">Of this lane alone while a batch is under way.</param>
/// <param name="nodes">Gets the ids of created nodes.</param>
internal sealed class ImportLane(int number, ElementId record, IGraphConnection connection, ElementId[] nodes)
{
    private readonly string _name = $"{ImportRecord.LanePrefix}{number}";
    private readonly List<ElementId> _marks = [];
    private Task _pending = Task.CompletedTask;
    private int _given;

    /// <summary>Batches of this lane that are applied.</summary>
    public int Applied => _marks.Count;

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

    /// <summary>Takes the next batch, once the one before is applied.</summary>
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

    /// <summary>Ends when nothing is under way; throws what went wrong.</summary>
    public Task FinishAsync() => _pending;

    private async Task WriteAsync(ImportBatch batch, int position, CancellationToken cancellationToken)
    {
        PropertyValue? before = position == 0 ? null : PropertyValue.From((long)position);
        GraphOutcome outcome = await connection.WriteAsync(
            batch.Command(
                new CompareAndSetNodeProperty(record, _name, before, PropertyValue.From(position + 1L)),
                new CreateEdge(record, record, _name, PropertyMap.Empty)),
            cancellationToken);
        if (outcome.IsApplied)
        {
            _marks.Add(outcome.Results[1].Element);
        }
        else if (outcome.Error == GraphError.Conflict)
        {
            // A request of an interrupted import arrived late, or somebody runs the same import.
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
