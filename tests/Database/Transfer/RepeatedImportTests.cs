using SimGraph.Replication.Client;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Storage.Graph;
using SimGraph.Transfer.Importing;
using Xunit;

namespace SimGraph.Tests.Transfer;

/// <summary>An import without a key adds its rows once, or is refused.</summary>
public sealed class RepeatedImportTests
{
    private const string Towns = "id,name\n1,Aton\n2,Bury\n3,Cole\n";
    private const string Roads = "from,to\n1,2\n2,3\n";

    /// <summary>The record and two batches of one node are applied before this command.</summary>
    private const int Interruption = 4;

    [Fact]
    public async Task Other_files_are_added_without_reading_the_nodes_of_earlier_ones()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        await TransferFiles.ImportAsync(store, TransferFiles.Of("may.csv", $"n\n{string.Join('\n', Enumerable.Range(0, 200))}", "Sale"));
        StoreConnection connection = new(store) { ReadsUntilFailure = 30 };

        ImportSummary summary = await ImportAsync(connection, [TransferFiles.Of("june.csv", "n\n0\n1\n", "Sale")]);

        Assert.Equal(((2, 0), (0, 0)), (summary.Added, summary.Matched));
        Assert.Equal(new CountAnswer(202), await store.AskAsync(new CountNodes("Sale")));
    }

    [Theory]
    [InlineData("source,target\n2,3\n")]
    [InlineData("source,target\nx,y\n")]
    [InlineData("7 8\n")]
    public async Task An_edge_list_is_refused_unless_the_graph_is_empty_or_has_only_that_list(string edges)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store) { BreaksAt = Interruption };
        ImportFile[] first = [TransferFiles.Of("first.csv", "source,target\n1,2\n3,4\n")];
        await Assert.ThrowsAsync<IOException>(() => ImportAsync(connection, first));
        connection.Reconnect(lateAfter: 0);
        await ImportAsync(connection, first);
        Assert.True((await ImportAsync(connection, first)).WasDone);

        var refusal = await Assert.ThrowsAsync<RequestRefusedException>(() => ImportAsync(connection, [TransferFiles.Of("b.csv", edges)]));

        Assert.Contains("--key id", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(await AloneAsync(first), await TransferFiles.ContentAsync(store));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Of_two_concurrent_edge_lists_only_one_is_imported(int lateAfter)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store) { BreaksAt = 2, Fate = Fate.Late };
        await Assert.ThrowsAsync<IOException>(() => ImportAsync(connection, [TransferFiles.Of("a.csv", "1 2\n")]));
        connection.Reconnect(lateAfter);

        bool isRefused = await Record.ExceptionAsync(() => ImportAsync(connection, [TransferFiles.Of("b.csv", "1 3\n")])) is not null;

        Assert.Equal(isRefused ? ["id=1"] : ["id=1", "id=3", "0>1 edge"], await TransferFiles.DescribeAsync(store));
    }

    [Theory]
    [InlineData(0, ElementKind.Node, 3, true)]
    [InlineData(0, ElementKind.Node, 1, false)]
    [InlineData(0, ElementKind.Edge, 1, false)]
    [InlineData(Interruption, ElementKind.Node, 2, true)]
    [InlineData(Interruption, ElementKind.Node, 1, false)]
    public async Task An_import_after_a_delete_starts_again_or_needs_a_key(int breaksAt, ElementKind kind, int deleted, bool isAll)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store) { BreaksAt = breaksAt };
        await Record.ExceptionAsync(() => ImportAsync(connection, Files(Towns)));
        connection.Reconnect(lateAfter: 0);
        var ids = (ElementsAnswer)await store.AskAsync(kind == ElementKind.Node ? new FindByLabel("Town") : new FindEdgesByType("edge"));
        foreach (ElementId id in ids.Elements[..deleted])
        {
            await WriteAsync(connection, kind == ElementKind.Node ? new DeleteNode(id) : new DeleteEdge(id));
        }

        if (!isAll)
        {
            await Assert.ThrowsAsync<RequestRefusedException>(() => ImportAsync(connection, Files(Towns)));
        }

        Assert.False((await ImportAsync(connection, Files(Towns), isAll ? null : "id")).WasDone);
        Assert.Contains("\"nodes\":3,\"edges\":2,", (await TransferFiles.ContentAsync(store))[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_late_batch_of_an_import_that_has_started_again_is_not_applied()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store) { BreaksAt = Interruption, Fate = Fate.Late };
        await Assert.ThrowsAsync<IOException>(() => ImportAsync(connection, Files(Towns)));
        connection.Reconnect(lateAfter: 5);
        foreach (ElementId id in ((ElementsAnswer)await store.AskAsync(new FindByLabel("Town"))).Elements)
        {
            await WriteAsync(connection, new DeleteNode(id));
        }

        await ImportAsync(connection, Files(Towns));

        Assert.True(connection.WasLate);
        Assert.Equal(await AloneAsync(Files(Towns)), await TransferFiles.ContentAsync(store));
    }

    [Theory]
    [InlineData(3, Towns, true)]
    [InlineData(3, Towns + "id,name\n", false)]
    [InlineData(2, Towns, false)]
    public async Task An_import_of_an_earlier_release_is_continued_if_it_has_the_same_batches(long version, string towns, bool continues)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store) { BreaksAt = Interruption };
        await Assert.ThrowsAsync<IOException>(() => ImportAsync(connection, Files(towns)));
        connection.Reconnect(lateAfter: 0);
        ElementId record = ((ElementsAnswer)await store.AskAsync(new FindByLabel(RecordFormat.Label))).Elements[0];
        await WriteAsync(connection, new SetNodeProperty(record, RecordFormat.VersionKey, PropertyValue.From(version)));
        await WriteAsync(connection, new SetNodeProperty(record, "import-name", PropertyValue.From(1L)));
        await WriteAsync(connection, new SetNodeProperty(record, "import-sample", PropertyValue.FromArray([1L, 2L])));

        if (!continues)
        {
            await Assert.ThrowsAsync<RequestRefusedException>(() => ImportAsync(connection, Files(towns)));
        }

        await ImportAsync(connection, Files(towns), continues ? null : "id");
        Assert.Equal(new CountAnswer(3), await store.AskAsync(new CountNodes("Town")));
        Assert.Contains("\"nodes\":3,\"edges\":2,", (await TransferFiles.ContentAsync(store))[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_value_that_an_index_cannot_hold_is_refused_before_anything_is_written()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store);
        await connection.WriteAsync(new GraphCommand(new DefineIndex(ElementKind.Node, "name")), CancellationToken.None);

        var refusal = await Assert.ThrowsAsync<ImportException>(
            () => ImportAsync(connection, Files($"{Towns}4,{new string('x', 5000)}\n")));

        Assert.StartsWith("towns.csv, line 5: the value of 'name' is too long", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(0, store.Store.NodeCount);
    }

    [Fact]
    public async Task An_export_has_the_elements_of_clients_whatever_their_names()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store);
        await ImportAsync(connection, Files(Towns));
        ElementId id = ((ElementsAnswer)await store.AskAsync(new FindByLabel(RecordFormat.Label))).Elements[0];
        GraphNode record = ((NodeAnswer)await store.AskAsync(new GetNode(id))).Node!;
        foreach (GraphOperation operation in (GraphOperation[])
        [
            new CreateNode(record.Labels, record.Properties), new CreateNode(record.Labels, PropertyMap.Empty),
            new CreateEdge(id, id, RecordFormat.MarkerOf(0), PropertyMap.Empty),
        ])
        {
            await connection.WriteAsync(new GraphCommand(operation), CancellationToken.None);
        }

        Assert.True((await ImportAsync(connection, Files(Towns))).WasDone);

        string[] content = await TransferFiles.ContentAsync(store);
        Assert.Contains("\"nodes\":6,\"edges\":3,", content[0], StringComparison.Ordinal);
        Assert.Equal(content, await AloneAsync(await TransferFiles.ExportAsync(store, SimGraph.Transfer.FileFormat.JsonLines)));
    }

    private static ImportFile[] Files(string towns) => [TransferFiles.Of("towns.csv", towns, "Town"), TransferFiles.Of("roads.csv", Roads)];

    private static Task<ImportSummary> ImportAsync(StoreConnection connection, ImportFile[] files, string? key = null) =>
        new GraphImporter([connection], batchOperations: 1) { Keys = ImportKeys.Parse(key) }
            .ImportAsync(files, name: null, CancellationToken.None);

    private static Task<GraphOutcome> WriteAsync(StoreConnection connection, GraphOperation operation) =>
        connection.WriteAsync(new GraphCommand(operation), CancellationToken.None);

    /// <summary>The content of a graph into which only these files are imported.</summary>
    private static async Task<string[]> AloneAsync(ImportFile[] files)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        await TransferFiles.ImportAsync(store, files);
        return await TransferFiles.ContentAsync(store);
    }
}
