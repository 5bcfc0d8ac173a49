using SimGraph.Storage.Lsm.Tables;

namespace SimGraph.Tests.Storage.Lsm;

internal static class TableReaderExtensions
{
    public static ValueTask<TableLookup> FindAsync(
        this TableReader reader, ReadOnlyMemory<byte> key, ulong sequence, CancellationToken stop) =>
        reader.FindAsync(key, TableReader.HashOf(key.Span), sequence, stop);
}
