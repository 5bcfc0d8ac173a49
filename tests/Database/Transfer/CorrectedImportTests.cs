using System.Globalization;
using SimGraph.Replication.Client;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Storage.Graph;
using SimGraph.Transfer.Importing;
using Xunit;

namespace SimGraph.Tests.Transfer;

/// <summary>An import that is corrected, or repeated after a delete, gives the graph of its files once, or is refused.</summary>
public sealed class CorrectedImportTests
{
    private const string Towns = "id,name\n1,Aton\n2,Bury\n3,Cole\n";
    private const string Sizes = "name,size\nAton,1\nBury,2\nCole,3\n";
    private const string Roads = "from,to\n1,2\n2,3\n";

    /// <summary>The record and two batches of one node are applied before this command.</summary>
    private const int Interruption = 4;

    [Theory]
    [InlineData(Towns, "Town", "id,name\n1,Aton\n2,Bury\n3,Coal\n", "Town", null)]
    [InlineData(Towns, "Town", "id,title\n1,Aton\n2,Bury\n3,Cole\n", "Town", "second")]
    [InlineData(Towns, "Twon", Towns, "Town", null)]
    [InlineData(Towns, null, "id\n1\n2\n3\n", null, null)]
    [InlineData("name\nAton\nBury\nCole\n", "Town", "name\nATON\nBURY\nCOLE\n", "Town", null)]
    public async Task A_corrected_file_is_refused_until_the_interrupted_import_is_replaced(
        string first, string? firstLabel, string second, string? label, string? name)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store) { BreaksAt = Interruption, Fate = Fate.Late };
        await Assert.ThrowsAsync<IOException>(() => ImportAsync(connection, [TransferFiles.Of("a.csv", first, firstLabel)]));
        connection.Reconnect(lateAfter: 2);
        ImportFile[] corrected = [TransferFiles.Of("b.csv", second, label)];

        var refusal = await Assert.ThrowsAsync<RequestRefusedException>(() => ImportAsync(connection, corrected, name: name));
        Assert.Contains("2 nodes and 0 edges of that import", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(0, connection.Sent);
        await ReplaceAsync(connection, corrected, refusal, name);

        Assert.True(connection.WasLate);
        Assert.Equal(await AloneAsync(corrected), await TransferFiles.ContentAsync(store));
    }

    [Fact]
    public async Task A_late_batch_of_an_import_without_elements_is_not_applied_after_its_correction()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store) { BreaksAt = 2, Fate = Fate.Late };
        await Assert.ThrowsAsync<IOException>(() => ImportAsync(connection, Files(Towns + "4,Typo\n")));
        connection.Reconnect(lateAfter: 3);

        await ImportAsync(connection, Files(Towns));

        Assert.True(connection.WasLate);
        Assert.Equal(await AloneAsync(Files(Towns)), await TransferFiles.ContentAsync(store));
    }

    [Theory]
    [InlineData("id,name\n1,Aton\n2,Bury\n3,Coal\n", "Town", false)]
    [InlineData("id,size\n3,5\n", "Town", false)]
    [InlineData("id,name\n4,Dale\n", "Town", true)]
    [InlineData("id,name\n1,Ada\n", "Person", true)]
    public async Task A_file_that_repeats_nodes_of_a_complete_import_is_refused(string text, string label, bool isNew)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store);
        await ImportAsync(connection, Files(Towns));
        ImportFile[] second = [TransferFiles.Of("b.csv", text, label)];

        Exception? refusal = await Record.ExceptionAsync(() => ImportAsync(connection, second));

        Assert.Equal(isNew ? null : typeof(RequestRefusedException), refusal?.GetType());
        Assert.Equal(isNew, (await ImportAsync(connection, second, EarlierElements.Keep)).WasDone);
    }

    [Theory]
    [InlineData(Sizes, null, Sizes, "Town")]
    [InlineData(Towns, "Twon", Towns, "Town")]
    [InlineData(Sizes, "Town", "title,area\nAton,1\nBury,2\nCole,3\n", "Town")]
    [InlineData(Sizes, "Town", "name,size\nAton,1\nBury,2\nCole,3.5\n", "Town")]
    [InlineData(Sizes, "Town", "name,size,coast\nAton,1,yes\nBury,2,no\nCole,3,no\n", "Town")]
    [InlineData("name,size\nAton,1%\nBury,2%\nCole,3%\n", null, Sizes, null)]
    [InlineData("x,y\n1,2\n3,4\n5,6S\n", null, "x,y\n1,2\n3,4\n5,65\n", null)]
    [InlineData("sensor_id,x\n1,2\n3,4\n", "Sensor", "sensor_id,x,y\n1,2,7\n3,4,8\n", "Sensor")]
    [InlineData(":ID\n1\n2\n", "Town", ":ID\n1\n2\n3\n", "Town")]
    public async Task A_correction_that_changes_every_node_is_refused_until_the_complete_import_is_replaced(
        string first, string? firstLabel, string second, string? label)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store);
        await ImportAsync(connection, [TransferFiles.Of("a.csv", first, firstLabel)]);
        ImportFile[] corrected = [TransferFiles.Of("a.csv", second, label)];

        var refusal = await Assert.ThrowsAsync<RequestRefusedException>(() => ImportAsync(connection, corrected));
        await ReplaceAsync(connection, corrected, refusal);

        Assert.Equal(await AloneAsync(corrected), await TransferFiles.ContentAsync(store));
    }

    [Theory]
    [InlineData("id,name\n1,Aton\n2,XL\n3,Cole\n", "Size", null, false)]
    [InlineData("id,name\n1,Aton\n2,XL\n3,Cole\n", "Size", "daily", false)]
    [InlineData("id,name\n4,Aton\n5,Bury\n6,Cole\n", "Town", null, false)]
    [InlineData("id,name\n4,Aton\n5,Bury\n6,Cole\n", "Town", "daily", true)]
    [InlineData("id,name\n3,Coal\n", "Town", null, true)]
    public async Task A_similar_import_is_deleted_only_if_it_is_named(string text, string label, string? name, bool isCertain)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store);
        await ImportAsync(connection, Files(Towns), name: name);
        string[] before = await TransferFiles.ContentAsync(store);
        ImportFile[] second = [TransferFiles.Of("b.csv", text, label)];
        Task<ImportSummary> DeleteAsync() => ImportAsync(connection, second, EarlierElements.Delete, name);

        if (!isCertain)
        {
            var refusal = await Assert.ThrowsAsync<RequestRefusedException>(DeleteAsync);
            Assert.Equal(before, await TransferFiles.ContentAsync(store));
            Assert.Equal((3, 2), (await ReplaceAsync(connection, second, refusal, name)).Deleted);
        }
        else
        {
            Assert.Equal((3, 2), (await DeleteAsync()).Deleted);
        }

        Assert.Equal(await AloneAsync(second), await TransferFiles.ContentAsync(store));
    }

    [Theory]
    [InlineData(Sizes, "name,size\nDale,1\nEton,2\nFord,3\n", "Town")]
    [InlineData(Sizes, "name,town\nAda,Aton\nBob,Bury\nCy,Cole\n", "Person")]
    [InlineData(Sizes, "team,rank\nAton,1\nBury,2\nCole,3\n", "Club")]
    [InlineData("id\n1\n2\n", "id\n1\n2\n", "Person")]
    [InlineData("name,land\nAton,UK\nBonn,DE\n", "name,land\nCole,UK\nDale,UK\nEssen,DE\nFulda,DE\n", "Town")]
    [InlineData("name,land,coast\nAton,UK,no\n", "name,land,coast\nBury,UK,no\n", "Town")]
    public async Task Other_nodes_with_some_of_the_same_values_are_imported(string first, string second, string label)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store);
        await ImportAsync(connection, [TransferFiles.Of("a.csv", first, "Town")]);

        Assert.False((await ImportAsync(connection, [TransferFiles.Of("b.csv", second, label)])).WasDone);
    }

    [Fact]
    public async Task An_edge_list_does_not_create_the_nodes_of_an_earlier_import_again()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store);
        ImportFile[] both = [TransferFiles.Of("towns.csv", Towns, "Town"), TransferFiles.Of("roads.csv", "source,target\n1,2\n")];
        await ImportAsync(connection, both[..1]);

        await Assert.ThrowsAsync<RequestRefusedException>(() => ImportAsync(connection, both[1..]));
        await Assert.ThrowsAsync<RequestRefusedException>(() => ImportAsync(connection, both[1..], EarlierElements.Delete));
        await ImportAsync(connection, both, EarlierElements.Delete);

        Assert.Equal(await AloneAsync(both), await TransferFiles.ContentAsync(store));
    }

    [Theory]
    [InlineData("name\nCole\nDale\nFord\n")]
    [InlineData("name\nCole\nDale\nEton\n")]
    public async Task A_replacement_does_not_also_delete_an_import_that_was_kept(string third)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store);
        await ImportAsync(connection, [TransferFiles.Of("a.csv", "name\nAton\nBury\nCole\n", "Town")]);
        await ImportAsync(connection, [TransferFiles.Of("b.csv", "name\nCole\nDale\nEton\n", "Town")], EarlierElements.Keep);
        ElementId last = ((ElementsAnswer)await store.AskAsync(new FindByLabel("Town"))).Elements[^1];
        await connection.WriteAsync(new GraphCommand(new DeleteNode(last)), CancellationToken.None);
        string[] before = await TransferFiles.ContentAsync(store);

        await Assert.ThrowsAsync<RequestRefusedException>(
            () => ImportAsync(connection, [TransferFiles.Of("b.csv", third, "Town")], EarlierElements.Delete));

        Assert.Equal(before, await TransferFiles.ContentAsync(store));
    }

    [Theory]
    [InlineData(0, ElementKind.Node, 3, true)]
    [InlineData(0, ElementKind.Node, 1, false)]
    [InlineData(0, ElementKind.Edge, 1, false)]
    [InlineData(Interruption, ElementKind.Node, 2, true)]
    [InlineData(Interruption, ElementKind.Node, 1, false)]
    public async Task An_import_after_a_delete_starts_again_or_is_refused(int breaksAt, ElementKind kind, int deleted, bool isAll)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store) { BreaksAt = breaksAt };
        await Record.ExceptionAsync(() => ImportAsync(connection, Files(Towns)));
        connection.Reconnect(lateAfter: 0);
        var ids = (ElementsAnswer)await store.AskAsync(kind == ElementKind.Node ? new FindByLabel("Town") : new FindEdgesByType("edge"));
        await ImportedElements.DeleteAsync(connection, kind, ids.Elements[..deleted], CancellationToken.None);

        if (!isAll)
        {
            await Assert.ThrowsAsync<RequestRefusedException>(() => ImportAsync(connection, Files(Towns)));
        }

        Assert.False((await ImportAsync(connection, Files(Towns), isAll ? null : EarlierElements.Delete)).WasDone);
        Assert.Equal(await AloneAsync(Files(Towns)), await TransferFiles.ContentAsync(store));
    }

    [Fact]
    public async Task A_replacement_that_is_interrupted_anywhere_can_be_repeated()
    {
        ImportFile[] corrected = Files(Towns + "4,Dale\n");
        bool isInterrupted = true;
        for (int at = 1; isInterrupted; at++)
        {
            await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
            StoreConnection connection = new(store);
            await ImportAsync(connection, Files(Towns));
            connection.Reconnect(lateAfter: 0);
            connection.BreaksAt = at;
            isInterrupted = await Record.ExceptionAsync(() => ImportAsync(connection, corrected, EarlierElements.Delete)) is IOException;
            connection.Reconnect(lateAfter: 0);

            await ImportAsync(connection, corrected, EarlierElements.Delete);

            Assert.Equal(await AloneAsync(corrected), await TransferFiles.ContentAsync(store));
        }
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

    [Theory]
    [InlineData("id", "Town", "town")]
    [InlineData("id", "Town", "renamed")]
    [InlineData("id", null, "renamed")]
    [InlineData("town_id:ID", "Town", "renamed")]
    [InlineData("size", "Town", "town")]
    public async Task A_single_repeated_node_of_a_large_import_is_refused(string key, string? label, string name)
    {
        ImportFile[] FileOf(IEnumerable<int> numbers, string prefix) =>
            [TransferFiles.Of("a.csv", $"{key},name\n{string.Concat(numbers.Select(number => $"{number},{prefix}{number}\n"))}", label)];

        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        StoreConnection connection = new(store);
        await ImportAsync(connection, FileOf(Enumerable.Range(0, 600), "town"));

        foreach (int number in (int[])[150, 300, 450, 599])
        {
            await Assert.ThrowsAsync<RequestRefusedException>(() => ImportAsync(connection, FileOf([number, 600, 601], name)));
        }

        await ImportAsync(connection, FileOf([600, 601], name));
    }

    private static ImportFile[] Files(string towns) => [TransferFiles.Of("towns.csv", towns, "Town"), TransferFiles.Of("roads.csv", Roads)];

    private static Task<ImportSummary> ImportAsync(
        StoreConnection connection, ImportFile[] files, EarlierElements? earlier = null, string? name = null) =>
        new GraphImporter([connection], batchOperations: 1) { Earlier = earlier }.ImportAsync(files, name, CancellationToken.None);

    /// <summary>Follows the advice of a refusal.</summary>
    private static Task<ImportSummary> ReplaceAsync(StoreConnection connection, ImportFile[] files, Exception refusal, string? name = null)
    {
        ElementId named = refusal.Message.Split("--replace ") is [_, var rest]
            ? new ElementId(ulong.Parse(rest.Split(' ')[0], CultureInfo.InvariantCulture)) : default;
        return new GraphImporter([connection], batchOperations: 1) { Earlier = EarlierElements.Delete, Replaced = named }
            .ImportAsync(files, name, CancellationToken.None);
    }

    /// <summary>The content of a graph into which only these files are imported.</summary>
    private static async Task<string[]> AloneAsync(ImportFile[] files)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        await TransferFiles.ImportAsync(store, files);
        return await TransferFiles.ContentAsync(store);
    }
}
