using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Storage.Graph;
using SimGraph.Transfer.Importing;
using Xunit;

namespace SimGraph.Tests.Transfer;

/// <summary>An import with a key updates and links the nodes of the graph. A file is written as <c>LABEL=CONTENT</c>.</summary>
public sealed class KeyedImportTests
{
    private const string People = "Person=id,name\n1,Ada\n2,Bob\n";
    private const string Books = "Book=id,title\n1,Emma\n";
    private const string Ada = ":Person id=1 name=Ada";
    private const string Bob = ":Person id=2 name=Bob";
    private const string Emma = ":Book id=1 title=Emma";

    [Theory]
    [InlineData("id", "Person=id,name\n2,BOB\n3,Cy\n", $"{Ada}|:Person id=2 name=BOB|{Emma}|:Person id=3 name=Cy")]
    [InlineData("id", "Person=id:int,born,name\n1,1815,\n", $":Person born=int64:1815 id=1 name=Ada|{Bob}|{Emma}")]
    [InlineData("id", "Person=id\n01\n", $"{Ada}|{Bob}|{Emma}|:Person id=01")]
    [InlineData("id", "Town=id\n1\n", $"{Ada}|{Bob}|{Emma}|:Town id=1")]
    [InlineData("id", "=id,born\n2,1900\n", $"{Ada}|:Person born=int64:1900 id=2 name=Bob|{Emma}")]
    [InlineData("id", "Person=id:ID,:LABEL\n1,Poet\n", $":Person :Poet id=1 name=Ada|{Bob}|{Emma}")]
    [InlineData("*=name", "Poet=name\nAda\n", $":Person :Poet id=1 name=Ada|{Bob}|{Emma}")]
    [InlineData("name", "Person=id,name\np1,Ada\n", $":Person id=p1 name=Ada|{Bob}|{Emma}")]
    [InlineData("Person=id", "knows=source,target\n1,2\n", $"{Ada}|{Bob}|{Emma}|0>1 knows")]
    [InlineData("id", "read=:START_ID(Person),:END_ID(Book)\n1,1\n", $"{Ada}|{Bob}|{Emma}|0>2 read")]
    [InlineData("Person=name,Book=title", "read=from,to\nBob,Emma\n", $"{Ada}|{Bob}|{Emma}|1>2 read")]
    [InlineData("name", "knows=from,to\nCy,Ada\n|Person=name\nCy\n", $"{Ada}|{Bob}|{Emma}|:Person name=Cy|3>0 knows")]
    public async Task Rows_update_and_link_the_nodes_with_their_keys(string key, string files, string expected)
    {
        await using StoreUnderTest store = await OpenAsync(People, Books);

        await ImportAsync(new(store), ImportKeys.Parse(key), files.Split('|'));
        ImportSummary again = await ImportAsync(new(store), ImportKeys.Parse(key), files.Split('|'));

        Assert.Equal(expected.Split('|'), await TransferFiles.DescribeAsync(store));
        Assert.Equal(((0, 0), (again.Nodes, again.Edges)), (again.Added, again.Matched));
    }

    [Theory]
    [InlineData("name", "Person=name,n\nCy,1\nCy,2\n", "line 3: an earlier row also has the label Person and name 'Cy'")]
    [InlineData("name", "Person=name,n\nCy,1\n,2\n", "line 3: the node has no value for the key 'name'; its other properties are: n")]
    [InlineData("name", "Person=name\nAda \n", "line 2: the key 'Ada ' begins or ends with a space")]
    [InlineData("n", "Person=n\n1.5\n", "line 2: the key 'n' is neither a text nor an integer")]
    [InlineData("Person=id", "Town=id\n1\n", "line 2: the key 'Person=id' names no property for a node with the labels 'Town'")]
    [InlineData("id", "=id:ID,:LABEL\n1,Person;Poet\n", "line 2: the node has several labels")]
    [InlineData("id", "=id,n\n1,1\n", "line 2: several nodes of the graph have id '1'")]
    [InlineData("id", "=id,n\n2,1\n3,1\n1,1\n", "line 4: several nodes of the graph have id '1'")]
    [InlineData("id", "=id:int,n\n1,1\n", "line 2: several nodes of the graph have id '1'")]
    [InlineData("id", "knows=source,target\n2,2\n2,1\n", "line 3: several nodes of the graph have id '1'")]
    [InlineData("Person=id", "knows=source,target\n3,2\n2,9\n|Person=id\n3\n", "line 3: no node has the label Person and id '9'")]
    public async Task A_key_that_does_not_identify_one_node_is_refused(string key, string files, string message)
    {
        await using StoreUnderTest store = await OpenAsync(People, Books);

        var refusal = await Assert.ThrowsAsync<ImportException>(() => ImportAsync(new(store), ImportKeys.Parse(key), files.Split('|')));

        Assert.StartsWith($"0.csv, {message}", refusal.Message, StringComparison.Ordinal);
        Assert.Equal([Ada, Bob, Emma], await TransferFiles.DescribeAsync(store));
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("first,last", false)]
    [InlineData("=id", false)]
    [InlineData(null, true)]
    public void Invalid_options_are_refused(string? key, bool createsEnds) =>
        Assert.Throws<ArgumentException>(() => ImportKeys.Parse(key, createsEnds));

    [Fact]
    public async Task Texts_find_integers_and_ends_are_created_on_request()
    {
        await using StoreUnderTest store = await OpenAsync("V=id:int\n7\n");

        ImportSummary summary = await ImportAsync(new(store), ImportKeys.Parse("V=id", createsEnds: true), "=7 8\n");

        Assert.Equal([":V id=int64:7", ":V id=8", "0>1 edge"], await TransferFiles.DescribeAsync(store));
        Assert.Equal(((1, 1), (1, 0)), (summary.Added, summary.Matched));
    }

    [Theory]
    [InlineData("Match", "1,2,5|1,2,5|2,1,5", "0>1 5|0>1 5|1>0 5")]
    [InlineData("Match", "1,2,9|1,2,5", "0>1 5|0>1 9")]
    [InlineData("Update", "2,1,1|1,2,6", "0>1 6|1>0 1")]
    [InlineData("Update", "1,2,6|1,2,5", "0>1 5|0>1 6")]
    [InlineData("Update", "1,2,6|1,2,7", "0>1 6|0>1 7")]
    [InlineData("Add", "1,2,5|1,2,6", "0>1 5|0>1 5|0>1 6")]
    public async Task Each_row_has_an_edge_of_its_own(string rule, string rows, string expected)
    {
        foreach (int batch in (int[])[1, 100])
        {
            await using StoreUnderTest store = await OpenAsync(People);
            await ImportAsync(new(store), ImportKeys.Parse("id"), Payments("1,2,5"));

            for (int i = 0; i < 2; i++)
            {
                await new GraphImporter([new StoreConnection(store)], batchOperations: batch)
                {
                    Keys = ImportKeys.Parse("id", edges: Enum.Parse<EdgeRule>(rule)),
                }.ImportAsync([FileOf(Payments(rows), 0)], name: null, CancellationToken.None);
            }

            Assert.Equal(expected.Replace(" ", " paid sum=int64:").Split('|'), (await TransferFiles.DescribeAsync(store))[2..]);
        }
    }

    [Theory]
    [InlineData("Match", "1,2,5", "--edges update")]
    [InlineData("Update", "1,2,5|1,2,7", "several other edges")]
    public async Task A_row_that_may_mean_a_different_edge_is_refused_before_any_edge_is_written(string rule, string earlier, string advice)
    {
        await using StoreUnderTest store = await OpenAsync(People);
        await ImportAsync(new(store), ImportKeys.Parse("id"), Payments(earlier));
        string[] before = await TransferFiles.DescribeAsync(store);

        var refusal = await Assert.ThrowsAsync<ImportException>(() => ImportAsync(
            new(store), ImportKeys.Parse("id", edges: Enum.Parse<EdgeRule>(rule)), Payments("2,1,1|1,2,6")));

        Assert.StartsWith("0.csv, line 3: ", refusal.Message, StringComparison.Ordinal);
        Assert.Contains(advice, refusal.Message, StringComparison.Ordinal);
        Assert.Contains("No edge was imported", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(before, await TransferFiles.DescribeAsync(store));
    }

    [Theory]
    [InlineData("*=id", ":Person id=1 name=Ada|:Person id=2 name=Bob|0>1 edge")]
    [InlineData("Person=id", $"id=1|id=2|{Ada}|{Bob}|0>1 edge")]
    public async Task The_key_must_say_whether_rows_mean_nodes_without_a_label(string key, string expected)
    {
        await using StoreUnderTest store = await OpenAsync("=1 2\n");

        var refusal = await Assert.ThrowsAsync<ImportException>(() => ImportAsync(new(store), ImportKeys.Parse("id"), People));
        await ImportAsync(new(store), ImportKeys.Parse(key), People);

        Assert.Contains(key, refusal.Message, StringComparison.Ordinal);
        Assert.Equal(expected.Split('|'), await TransferFiles.DescribeAsync(store));
    }

    [Fact]
    public async Task An_earlier_version_of_a_file_restores_its_values()
    {
        await using StoreUnderTest store = await OpenAsync();
        foreach (string file in (string[])[People, "Person=id,name\n1,ADA\n", People])
        {
            await ImportAsync(new(store), ImportKeys.Parse("id"), file);
        }

        Assert.Equal([Ada, Bob], await TransferFiles.DescribeAsync(store));
    }

    [Theory]
    [InlineData("Lost")]
    [InlineData("Applied")]
    [InlineData("Late")]
    public async Task An_import_that_is_interrupted_anywhere_can_be_repeated_or_corrected(string fate)
    {
        const string Knows = "knows=from,to\n1,2\n2,1\n1,2\n";
        bool isInterrupted = true;
        for (int step = 0; isInterrupted; step++)
        {
            await using StoreUnderTest store = await OpenAsync();
            StoreConnection connection = new(store) { BreaksAt = 1 + (step / 5), Fate = Enum.Parse<Fate>(fate) };
            isInterrupted = await Record.ExceptionAsync(
                () => ImportAsync(connection, ImportKeys.Parse("id"), "Person=id,name\n1,ADA\n2,BOB\n", Knows)) is IOException;
            connection.Reconnect(lateAfter: step % 5);

            await ImportAsync(connection, ImportKeys.Parse("id"), People, Knows);

            Assert.Equal([Ada, Bob, "0>1 knows", "1>0 knows", "0>1 knows"], await TransferFiles.DescribeAsync(store));
        }
    }

    [Fact]
    public async Task Few_rows_need_few_reads_even_at_a_hub()
    {
        const int Spokes = 2 * GraphLimits.NeighboursPerAnswerMax;
        string spokes = string.Concat(Enumerable.Range(1, Spokes).Select(static spoke => $"0 {spoke}\n"));
        await using StoreUnderTest store = await OpenAsync($"={spokes}");

        ImportSummary summary = await ImportAsync(
            new(store) { ReadsUntilFailure = 30 }, ImportKeys.Parse("id"), "=id,n\n5,1\nnew,2\n", $"=from,to\n0,{Spokes}\n0,new\n");

        Assert.Equal(((1, 1), (1, 1)), (summary.Added, summary.Matched));
    }

    [Fact]
    public async Task An_update_of_many_nodes_needs_no_read_for_each()
    {
        string people = $"Person=id\n{string.Join('\n', Enumerable.Range(0, 200))}";
        await using StoreUnderTest store = await OpenAsync(people);
        GraphImporter importer = new([new StoreConnection(store) { ReadsUntilFailure = 30 }]) { Keys = ImportKeys.Parse("id") };

        Assert.Equal((200, 0), (await importer.ImportAsync([FileOf(people, 0)], name: null, CancellationToken.None)).Matched);
    }

    [Fact]
    public async Task Large_nodes_are_updated_in_several_commands()
    {
        const int Columns = 16;
        string header = string.Concat(Enumerable.Range(0, Columns).Select(static i => $",c{i}"));
        string row = string.Concat(Enumerable.Repeat($",{new string('x', 65_000)}", Columns));
        await using StoreUnderTest store = await OpenAsync();
        StoreConnection connection = new(store);
        Task<ImportSummary> ImportRowsAsync(string names, string cells) => new GraphImporter([connection]) { Keys = ImportKeys.Parse("id") }
            .ImportAsync(
                [TransferFiles.Of("a.csv", $"id{names}\n{string.Concat(Enumerable.Range(0, 9).Select(id => $"{id}{cells}\n"))}", "Text")],
                name: null, CancellationToken.None);

        Assert.Equal((9, 0), (await ImportRowsAsync(header, row)).Added);
        Assert.Equal((9, 0), (await ImportRowsAsync(",n", ",1")).Matched);

        ElementId last = ((ElementsAnswer)await store.AskAsync(new FindByLabel("Text"))).Elements[^1];
        Assert.Equal(Columns + 2, ((NodeAnswer)await store.AskAsync(new GetNode(last))).Node!.Properties.Count);
    }

    /// <summary>Returns a graph into which the files were imported without a key, one after the other.</summary>
    private static async Task<StoreUnderTest> OpenAsync(params string[] files)
    {
        StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        foreach (string file in files)
        {
            await TransferFiles.ImportAsync(store, FileOf(file, 0));
        }

        return store;
    }

    private static string Payments(string rows) => $"paid=from,to,sum\n{rows.Replace('|', '\n')}\n";

    private static ImportFile FileOf(string file, int number) =>
        file.Split('=', 2) is [var tag, var content] ? TransferFiles.Of($"{number}.csv", content, tag is "" ? null : tag) : null!;

    private static Task<ImportSummary> ImportAsync(StoreConnection connection, ImportKeys? keys, params string[] files) =>
        new GraphImporter([connection], batchOperations: 1) { Keys = keys }
            .ImportAsync([.. files.Select(FileOf)], name: null, CancellationToken.None);
}
