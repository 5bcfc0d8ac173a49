using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Storage;
using SimGraph.Tests.Storage.Graph;
using SimGraph.Transfer.Importing;
using Xunit;

namespace SimGraph.Tests.Transfer;

/// <summary>An import applies everything exactly once, no matter how often it is interrupted.</summary>
public sealed class InterruptedImportTests
{
    private const int Nodes = 50;
    private const int Edges = 40;
    private const int BatchOperations = 3;

    private static readonly ImportFile[] Files =
    [
        TransferFiles.Of("nodes.csv", "id:ID\n" + string.Concat(Enumerable.Range(0, Nodes).Select(static id => $"n{id}\n"))),
        TransferFiles.Of(
            "edges.csv",
            ":START_ID,:END_ID,number:int\n"
                + string.Concat(Enumerable.Range(0, Edges).Select(static id => $"n{id},n{(id * 7) % Nodes},{id}\n"))),
    ];

    [Fact, Slow]
    public void An_import_that_is_interrupted_anywhere_and_started_again_applies_nothing_twice() =>
        GraphChoices.CheckAsync(tests: 100, sizeMax: 12, async choices =>
        {
            await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
            StoreConnection connection = new(store);
            do
            {
                connection.Reconnect(lateAfter: choices.Next(5));
                connection.BreaksAt = 1 + choices.Next(40);
                connection.Fate = (Fate)choices.Next(3);
                try
                {
                    await ImportAsync(connection);
                }
                catch (IOException)
                {
                    // The expected interruption.
                }
            }
            while (choices.AreLeft);

            connection.Reconnect(lateAfter: choices.Next(5));
            await ImportAsync(connection);
            await AssertCompleteAsync(store);
        });

    [Theory]
    [InlineData("Lost")]
    [InlineData("Applied")]
    [InlineData("Late")]
    public async Task An_interrupted_import_resumes_where_it_stopped(string fate)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store) { BreaksAt = 12, Fate = Enum.Parse<Fate>(fate) };
        await Assert.ThrowsAsync<IOException>(() => ImportAsync(connection));
        long before = store.Store.NodeCount;
        Assert.InRange(before, 2, Nodes);

        connection.Reconnect(lateAfter: 2);
        ImportSummary summary = await ImportAsync(connection);

        Assert.Equal((fate == "Applied" ? 11 : 10, fate == "Late"), (summary.Before, connection.WasLate));
        await AssertCompleteAsync(store);
    }

    [Fact]
    public async Task A_resumed_import_reports_every_failed_read()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store) { BreaksAt = 12 };
        await Assert.ThrowsAsync<IOException>(() => ImportAsync(connection));
        connection.Reconnect(lateAfter: 0);
        for (int reads = 0; ; reads++)
        {
            connection.ReadsUntilFailure = reads;
            Exception? thrown = await Record.ExceptionAsync(() => ImportAsync(connection));
            Assert.Equal(connection.ReadsUntilFailure < 0 ? "the read fails" : null, thrown?.Message);
            if (thrown is null)
            {
                break;
            }
        }

        connection.ReadsUntilFailure = -1;
        await AssertCompleteAsync(store);
    }

    [Fact]
    public async Task Two_importers_of_the_same_files_import_them_once()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store);

        ImportSummary[] summaries = await Task.WhenAll(ImportAsync(connection), ImportAsync(connection));

        Assert.All(summaries, static summary => Assert.Equal((Nodes, Edges), (summary.Nodes, summary.Edges)));
        await AssertCompleteAsync(store);
    }

    [Fact]
    public async Task Files_are_imported_again_only_under_another_name()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store);
        Assert.False((await ImportAsync(connection)).WasDone);
        Assert.True((await ImportAsync(connection)).WasDone);
        await AssertCompleteAsync(store);
        Assert.False((await ImportAsync(connection, "again")).WasDone);
        Assert.Equal((2 * (Nodes + 1), 2 * Edges), (store.Store.NodeCount, store.Store.EdgeCount));
    }

    private static Task<ImportSummary> ImportAsync(StoreConnection connection, string? name = null) =>
        new GraphImporter([connection], progress: null, BatchOperations).ImportAsync(Files, name, CancellationToken.None);

    private static async Task AssertCompleteAsync(StoreUnderTest store)
    {
        await store.AssertSoundAsync();
        using LsmSnapshot snapshot = store.Tree.TakeSnapshot();
        ElementId last = new(ulong.MaxValue - 1);
        NodePage nodes = await store.Store.ListNodesAsync(default, last, 4096, snapshot, CancellationToken.None);
        Dictionary<ElementId, string> names = nodes.Nodes.Where(static node => node.Labels.Count == 0)
            .ToDictionary(static node => node.Id, static node => node.Properties.TryGet("id", out PropertyValue id) ? id.AsText() : "");
        Assert.Equal(Enumerable.Range(0, Nodes).Select(static id => $"n{id}").Order(), names.Values.Order());

        EdgePage edges = await store.Store.ListEdgesAsync(default, last, 4096, snapshot, CancellationToken.None);
        Assert.Equal(
            Enumerable.Range(0, Edges).Select(static id => (id, $"n{id}", $"n{(id * 7) % Nodes}")),
            edges.Edges.Select(edge => (Number(edge), names[edge.From], names[edge.To])).Order());
    }

    private static int Number(GraphEdge edge) => edge.Properties.TryGet("number", out PropertyValue number) ? (int)number.AsInt64() : -1;
}
