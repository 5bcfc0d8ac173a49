using SimGraph.Replication.Client;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Storage.Graph;
using SimGraph.Transfer;
using SimGraph.Transfer.Exporting;
using SimGraph.Transfer.Importing;
using Xunit;

namespace SimGraph.Tests.Transfer;

/// <summary>Tests imports that define an index on a graph too large to index in one command.</summary>
public sealed class ImportedIndexTests
{
    private static readonly ImportFile Definition = TransferFiles.Of(
        "index.jsonl",
        """
        {"format":"simgraph-graph","version":1,"nodes":0,"edges":0,"indexes":1}
        {"index":"node","key":"n"}
        """);

    [Fact, Slow]
    public async Task A_resumed_import_finishes_the_index()
    {
        await using StoreUnderTest store = await OpenAsync(lastValue: "b");
        var importer = new GraphImporter([new StoreConnection(store) { BreaksAt = 3, Fate = Fate.Applied }]);
        await Assert.ThrowsAsync<IOException>(() => importer.ImportAsync([Definition], name: null, CancellationToken.None));
        Assert.NotNull(Assert.Single(await ListIndexesAsync(store)).BuiltTo);

        await TransferFiles.ImportAsync(store, Definition);

        Assert.Null(Assert.Single(await ListIndexesAsync(store)).BuiltTo);
    }

    [Fact]
    public async Task An_index_that_cannot_be_finished_is_dropped()
    {
        await using StoreUnderTest store = await OpenAsync(lastValue: new string('b', 2 * GraphLimits.IndexedValueBytesMax));

        await Assert.ThrowsAsync<RequestRefusedException>(() => TransferFiles.ImportAsync(store, Definition));

        Assert.Empty(await ListIndexesAsync(store));
    }

    [Fact]
    public async Task An_export_has_the_indexes_of_its_snapshot()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        using LsmSnapshot before = store.Tree.TakeSnapshot();
        await TransferFiles.ImportAsync(store, Definition);
        using var file = new MemoryStream();

        var scan = new GraphScan(store.Store, before);

        Assert.Empty((await scan.WriteAsync(GraphFileWriter.Of(FileFormat.JsonLines, [file]), CancellationToken.None)).Indexes);
    }

    private static async Task<StoreUnderTest> OpenAsync(string lastValue)
    {
        StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        string rows = string.Concat(Enumerable.Repeat("a\n", 17_000));
        await TransferFiles.ImportAsync(store, TransferFiles.Of("nodes.csv", $"n\n{rows}{lastValue}\n"));
        return store;
    }

    private static async Task<IReadOnlyList<IndexStatus>> ListIndexesAsync(StoreUnderTest store)
    {
        using LsmSnapshot snapshot = store.Tree.TakeSnapshot();
        return await store.Store.ListIndexesAsync(snapshot, CancellationToken.None);
    }
}
