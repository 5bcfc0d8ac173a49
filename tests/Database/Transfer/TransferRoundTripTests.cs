using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Storage;
using SimGraph.Tests.Storage.Graph;
using SimGraph.Transfer;
using SimGraph.Transfer.Importing;
using Xunit;

namespace SimGraph.Tests.Transfer;

public sealed class TransferRoundTripTests
{
    private static readonly string[] Texts =
    [
        "Person", "=1+1", "+1", "-1", "@here", "'=1", "''-", "'", "a;b", "a:b", ":", "[\"x\"]", "a,b", "say \"hi\"", "\"", " space ",
        "two\nlines", "two\r\nlines", "\r", "\t", "\u0001", "\uFEFFmark", "\uFFFF", "<&>]]>", "id", "labels", "label", "x:ID", "(simgraph)",
        "\uD83D\uDE00 é", "labelV", "labelE", "a::b", "directed",
        "01234", "'01234", "x;=1+1", "x;'=1", ";\"-", "\n=", " =1", "true", "#x", "a\\:b", "a:ID{label:b", "x}",
    ];

    [Theory]
    [InlineData("JsonLines")]
    [InlineData("Csv")]
    [InlineData("GraphMl")]
    public void Export_and_import_preserve_the_graph(string format) => GraphChoices.CheckAsync(tests: 150, sizeMax: 60, async choices =>
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        await store.ApplyAsync(Graph(choices), 1);
        ImportFile[] exported = await TransferFiles.ExportAsync(store, Enum.Parse<FileFormat>(format));

        await using StoreUnderTest other = await StoreUnderTest.OpenAsync(new LsmOptions());
        ImportSummary summary = await TransferFiles.ImportAsync(other, exported);

        Assert.Equal((store.Store.NodeCount, store.Store.EdgeCount), (summary.Nodes, summary.Edges));
        Assert.Equal(await TransferFiles.ContentAsync(store), await TransferFiles.ContentAsync(other));
    });

    [Fact]
    public async Task Texts_that_look_like_formulas_are_marked_for_spreadsheets_and_numbers_are_not()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        PropertyMap properties = PropertyMap.Of(
            ("=key", PropertyValue.From("@x")), ("a", PropertyValue.From("=1+1")), ("b", PropertyValue.From(-5L)),
            ("c", PropertyValue.From("'=x")), ("d", PropertyValue.From("it's")));
        await store.ApplyAsync(new GraphCommand(new CreateNode(LabelSet.Of("-label"), properties)), 1);

        using StreamReader nodes = new((await TransferFiles.ExportAsync(store, FileFormat.Csv))[0].Open());

        Assert.Equal(
            ":ID(simgraph),:LABEL,'=key:string,a:string,b:long,c:string,d:string\r\n4096,'-label,'@x,'=1+1,-5,''=x,it's\r\n",
            await nodes.ReadToEndAsync(TestContext.Current.CancellationToken));
    }

    [Theory]
    [InlineData("01234", "'01234")]
    [InlineData("1e5", "'1e5")]
    [InlineData("2026-12-18", "'2026-12-18")]
    [InlineData("SEPT2", "'SEPT2")]
    [InlineData("10:30 PM", "'10:30 PM")]
    [InlineData("50 %", "'50 %")]
    [InlineData("TRUE", "'TRUE")]
    [InlineData(" =1", "' =1")]
    [InlineData("x;=1+1", "\"x;'=1+1\"")]
    [InlineData("x\n@y\t-z", "\"x\n'@y\t'-z\"")]
    [InlineData("Marcus 2", "Marcus 2")]
    [InlineData("E5", "E5")]
    public async Task Exported_text_stays_text_in_a_spreadsheet(string text, string cell)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        await store.ApplyAsync(new GraphCommand(new CreateNode(LabelSet.Empty, PropertyMap.Of(("a", PropertyValue.From(text))))), 1);

        using StreamReader nodes = new((await TransferFiles.ExportAsync(store, FileFormat.Csv))[0].Open());

        Assert.EndsWith(
            $"\r\n4096,,{cell}\r\n", await nodes.ReadToEndAsync(TestContext.Current.CancellationToken), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Importing_a_version_1_export_keeps_apostrophes_that_are_escapes_only_in_version_2()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();

        await TransferFiles.ImportAsync(
            store, TransferFiles.Of("n.csv", ":ID(simgraph),:LABEL,a:string,b:string,c:string\r\n4096,,'01234,x;'=1,'=1\r\n"),
            TransferFiles.Of("e.csv", ":START_ID(simgraph-2),:END_ID(simgraph-2),:TYPE\r\n4096,4096,'7\r\n"));

        string[] lines = await TransferFiles.ContentAsync(store);
        Assert.EndsWith(
            """{"a":{"text":"\u002701234"},"b":{"text":"x;\u0027=1"},"c":{"text":"=1"}}}""", lines[1], StringComparison.Ordinal);
        Assert.Equal("""edge 1 0 0,"type":"7","properties":{}}""", lines[2]);
    }

    [Fact]
    public async Task An_element_that_is_larger_than_a_command_is_imported_in_parts()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        PropertyValue large = PropertyValue.From(new string('x', GraphLimits.ValueBytesMax));
        (string, PropertyValue)[] properties = [.. Enumerable.Range(0, 7).Select(number => ($"p{number}", large))];
        CreateNode node = new(LabelSet.Of("Large"), PropertyMap.Of(properties));
        ElementReference created = ElementReference.CreatedBy(0);
        await store.ApplyAsync(new GraphCommand(node, new CreateEdge(created, created, "T", node.Properties)), 1);

        await using StoreUnderTest other = await StoreUnderTest.OpenAsync(new LsmOptions());
        await TransferFiles.ImportAsync(other, await TransferFiles.ExportAsync(store, FileFormat.Csv));

        Assert.Equal(await TransferFiles.ContentAsync(store), await TransferFiles.ContentAsync(other));
    }

    private static GraphCommand Graph(GraphChoices choices)
    {
        int nodes = 1 + choices.Next(4);
        List<GraphOperation> operations = [];
        for (int i = 0; i < nodes; i++)
        {
            operations.Add(new CreateNode(
                LabelSet.Of([.. Enumerable.Range(0, choices.Next(3)).Select(_ => Text(choices))]), Properties(choices)));
        }

        for (int i = choices.Next(4); i > 0; i--)
        {
            // GraphML stores edge types in attributes, which cannot hold these characters.
            string type = Text(choices).Replace('\u0001', '1').Replace('\uFFFF', 'F');
            operations.Add(new CreateEdge(
                ElementReference.CreatedBy(choices.Next(nodes)), ElementReference.CreatedBy(choices.Next(nodes)), type,
                Properties(choices)));
        }

        return new GraphCommand([.. operations]);
    }

    private static PropertyMap Properties(GraphChoices choices)
    {
        Dictionary<string, PropertyValue> properties = [];
        for (int i = choices.Next(4); i > 0; i--)
        {
            PropertyValue value = choices.Next(3) switch
            {
                0 => PropertyValue.From(Text(choices)),
                1 => PropertyValue.FromArray([.. Enumerable.Range(0, choices.Next(3)).Select(_ => Text(choices))]),
                _ => GraphScript.Value(choices),
            };
            properties[Text(choices).Replace('\u0001', '1').Replace('\uFFFF', 'F')] = value;
        }

        return PropertyMap.Of([.. properties.Select(static pair => (pair.Key, pair.Value))]);
    }

    private static string Text(GraphChoices choices) => Texts[choices.Next(Texts.Length)];
}
