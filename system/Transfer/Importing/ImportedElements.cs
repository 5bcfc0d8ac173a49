using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>The nodes and edges that an import has created. An id contains the index of the log entry that created its element.</summary>
/// <param name="batches">The log indexes of the import's batches.</param>
internal sealed class ImportedElements(IEnumerable<ulong> batches)
{
    private readonly ulong[] _batches = [.. batches.Order()];

    public static ImportedElements Decode(PropertyValue list)
    {
        using BinaryReader reader = new(new MemoryStream(list.AsBytes().ToArray()));
        List<ulong> batches = [];
        while (reader.BaseStream.Position < reader.BaseStream.Length)
        {
            batches.Add(batches.LastOrDefault() + (ulong)reader.Read7BitEncodedInt64());
        }

        return new ImportedElements(batches);
    }

    /// <summary>Returns the differences between the indexes; null if they exceed one value.</summary>
    public PropertyValue? Encode()
    {
        using MemoryStream bytes = new();
        using BinaryWriter writer = new(bytes);
        for (int i = 0; i < _batches.Length; i++)
        {
            writer.Write7BitEncodedInt64((long)(_batches[i] - (i == 0 ? 0 : _batches[i - 1])));
        }

        return bytes.Length <= GraphLimits.ValueBytesMax ? PropertyValue.FromBytes(bytes.ToArray()) : null;
    }

    /// <summary>Counts the elements that still exist.</summary>
    public async Task<long> CountAsync(IGraphConnection connection, CancellationToken cancellation) =>
        await CountAsync(connection, ElementKind.Node, cancellation) + await CountAsync(connection, ElementKind.Edge, cancellation);

    private async Task<long> CountAsync(IGraphConnection connection, ElementKind kind, CancellationToken cancellation)
    {
        long count = 0;
        ElementId after = default;
        for (int next = 0; next < _batches.Length; next = FirstFrom(after.LogIndex))
        {
            after = new ElementId(Math.Max(after.Value, ElementId.Of(_batches[next], 0).Value));
            var page = (ElementsAnswer)await connection.ReadAsync(new ListElements(kind, after), cancellation);
            count += page.Elements.Count(Contains);
            if (!page.More)
            {
                break;
            }

            after = page.Elements[^1];
        }

        return count;
    }

    private int FirstFrom(ulong index) => Array.BinarySearch(_batches, index) is var found && found < 0 ? ~found : found;

    private bool Contains(ElementId id) =>
        id >= ElementId.Of(id.LogIndex, ImportBatch.OperationsBefore) && Array.BinarySearch(_batches, id.LogIndex) >= 0;
}
