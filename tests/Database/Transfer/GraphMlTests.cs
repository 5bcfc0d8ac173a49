using System.Text;
using System.Text.Json;
using System.Xml.Linq;
using SimGraph.Storage.Graph;
using SimGraph.Tests.Storage.Graph;
using SimGraph.Transfer;
using SimGraph.Transfer.GraphMl;
using SimGraph.Transfer.Importing;
using Xunit;

namespace SimGraph.Tests.Transfer;

/// <summary>Every part of a GraphML file is imported, counted as ignored, or refused. Other programs can read the exports.</summary>
public sealed class GraphMlTests
{
    private const string Loop = "<node id='a'/><edge source='a' target='a'";

    [Theory]
    [InlineData("", "<node id='Ada'/>", "[] id=Ada")]
    [InlineData("", Loop + " id='e1'/>", "edge id=e1")]
    [InlineData("<key id='id' attr.type='int'/>", "<node id='7'><data key='id'>7</data></node>", "[] id:int64=7")]
    [InlineData("<key id='id'/>", "<node id='a'><data key='id'>b</data></node>", "[] graphml.id=a id=b")]
    [InlineData("", "<node id='a'><desc>first</desc></node>", "[] desc=first id=a")]
    [InlineData("", "<node id='a'><data key='labels'>:A:B</data><data key='n'>1</data></node>", "[A,B] id=a n=1")]
    [InlineData("", "<node id='a' labels=':B:A'><data key='labels'>:B:A</data></node>", "[A,B] id=a")]
    [InlineData("", "<node id='a' labels=':A'><data key='labels'>other</data></node>", "[A] id=a labels=other")]
    [InlineData("<key id='d0' attr.name='labelV'/>", "<node id='a'><data key='d0'>rdf:A::B</data></node>", "[B,rdf:A] id=a")]
    [InlineData("", Loop + "><data key='label'>since 1833</data><data key='labelE'>knows</data></edge>", "knows label=since 1833")]
    [InlineData("<key id='labelE' for='edge'><default>knows</default></key>", Loop + "/>", "knows")]
    [InlineData(
        "<key id='w' for='node' attr.name='size'/><key id='w' for='edge' attr.name='weight' attr.type='double'/>",
        Loop + "><data key='w'>1.5</data></edge>", "edge weight:float64=1.5")]
    public async Task Ids_labels_and_types_are_imported(string keys, string graph, string expected)
    {
        (string[] elements, string[] ignored) = await ImportAsync(Document(keys, graph));

        Assert.Equal(expected, elements[^1]);
        Assert.Empty(ignored);
    }

    [Theory]
    [InlineData("attr.type='boolean'", "1", "v:boolean=true")]
    [InlineData("attr.type='boolean'", " 0\n", "v:boolean=false")]
    [InlineData("attr.type='boolean'", "True", "v:boolean=true")]
    [InlineData("attr.type='integer'", "12", "v:int64=12")]
    [InlineData("attr.type='double'", "inf", "v:float64=0x7ff0000000000000")]
    [InlineData("attr.type='float'", "-INF", "v:float64=0xfff0000000000000")]
    [InlineData("attr.type='double'", "nan", "v:float64=0xfff8000000000000")]
    [InlineData("attr.type='string' attr.list='long'", "[1, 2]", "v:int64s=[1,2]")]
    [InlineData("attr.type='string' attr.list='string'", "[\"a;b\"]", "v:texts=[\"a;b\"]")]
    [InlineData("", " a <!-- note --><![CDATA[<&]]> ", "v= a <& ")]
    [InlineData("", "a &amp; <b class='x'>b<br/></b> c", "v=a &amp; <b class=\"x\">b<br/></b> c")]
    public async Task Values_are_read_as_other_programs_write_them(string declaration, string text, string expected)
    {
        (string[] elements, string[] ignored) =
            await ImportAsync(Document($"<key id='v' {declaration}/>", $"<node id='a'><data key='v'>{text}</data></node>"));

        Assert.Equal([$"[] id=a {expected}"], elements);
        Assert.Empty(ignored);
    }

    [Fact]
    public async Task Captions_of_drawings_are_imported()
    {
        (string[] elements, string[] ignored) = await ImportAsync(Document(
            "<key id='d'/>",
            """
            <node id='a'><data key='d'>
              <y:ShapeNode><y:Fill color='#FFCC00'/><y:NodeLabel>Ada<y:LabelModel/>
              </y:NodeLabel><y:NodeLabel>1815</y:NodeLabel></y:ShapeNode>
            </data></node>
            <node id='b'>
              <data key='d'><y:Label><y:Label.Text>Charles</y:Label.Text></y:Label></data><data key='d'><style><y:Stroke/></style></data>
            </node>
            <edge source='a' target='a'><data key='d'><y:PolyLineEdge><y:EdgeLabel>knows</y:EdgeLabel></y:PolyLineEdge></data></edge>
            """));

        Assert.Equal(["[] id=a label=Ada\n1815", "[] id=b label=Charles", "edge label=knows"], elements);
        Assert.Equal(["4 yEd drawings, except the captions of nodes and edges"], ignored);
    }

    [Theory]
    [InlineData("<key id='d' for='graph' attr.name='title'/>", "<data key='d'>Club</data>", "1 data 'title' of the graph or the file")]
    [InlineData("<key id='d' for='graph'><default>x</default></key>", "", "1 defaults of keys for 'graph'")]
    [InlineData("<key id='d'><desc>x</desc></key>", "<desc>y</desc>", "2 <desc> elements")]
    [InlineData("<key id='d' attr.type='vector'/>", "", "1 unknown types 'vector' of keys (their values are imported as texts)")]
    [InlineData("<graph/>", "", "1 boundaries between graphs (all graphs of the file are merged)")]
    [InlineData("", "<node id='a'><port name='north'><port name='left'/></port></node>", "1 <port> elements")]
    [InlineData("", Loop + " sourceport='north'/>", "1 attributes 'sourceport' of <edge>")]
    [InlineData("", "<y:node id='a'/>", "1 <y:node> elements")]
    [InlineData("", "stray<node id='a'>Ada</node>", "2 texts outside of <data>")]
    [InlineData("<key id='n' attr.type='int'/>", Loop + "><data key='n'/></edge>", "1 empty values of 'n'")]
    [InlineData(
        "", "<node id='a'><data key='n'>1</data><data key='n'>2</data></node>",
        "1 values of 'n' that a later value in the same element replaces")]
    public async Task Parts_that_are_not_imported_are_counted_once(string keys, string graph, string expected) =>
        Assert.Equal([expected], (await ImportAsync(Document(keys, graph))).Ignored);

    [Theory]
    [InlineData("undirected", "", true)]
    [InlineData("directed", "directed='false'", true)]
    [InlineData("undirected", "directed='true'", false)]
    public async Task Undirected_edges_are_marked_and_exported_as_undirected(string edgeDefault, string attribute, bool isUndirected)
    {
        string document = $"<graphml><graph edgedefault='{edgeDefault}'>{Loop} {attribute}/></graph></graphml>";

        (string[] elements, string[] ignored) = await ImportAsync(document);
        string export = await ExportAsync(document);

        Assert.Equal(isUndirected ? "edge directed:boolean=false" : "edge", elements[^1]);
        Assert.Empty(ignored);
        Assert.Contains($"edgedefault=\"{(isUndirected ? "undirected" : "directed")}\"", export, StringComparison.Ordinal);
        Assert.Equal(elements, (await ImportAsync(export)).Elements);
    }

    [Theory]
    [InlineData("", 2)]
    [InlineData("xmlns:simgraph='urn:simgraph:graphml'", 1)]
    public async Task An_undirected_edge_is_exported_as_one_and_keeps_its_directions(string space, int edges)
    {
        string document = $"<graphml {space}><graph edgedefault='undirected'><node id='a'/><node id='b'/><edge source='a' target='b'/>"
            + "</graph></graphml>";

        string[] elements = (await ImportAsync(document)).Elements;
        string export = await ExportAsync(document);

        Assert.Equal(2 + edges, elements.Length);
        Assert.Equal(1, export.AsSpan().Count("<edge "));
        Assert.Equal(elements, (await ImportAsync(export)).Elements);
    }

    [Theory]
    [InlineData("windows-1252", 1252, "Zoé €")]
    [InlineData("windows-1251", 1251, "Ада")]
    [InlineData("Shift_JIS", 932, "日本")]
    [InlineData("ISO-8859-1", 28591, "Zoé")]
    [InlineData("UTF-16", 1200, "Zoé")]
    [InlineData("UTF-16", 1201, "Zoé")]
    [InlineData("utf-8", 65001, "Zoé \uD83D\uDE00")]
    public async Task The_declared_encoding_is_used(string declared, int codePage, string word)
    {
        // Multi-byte characters cross buffer boundaries.
        string text = string.Concat(Enumerable.Repeat(word, 3001));
        Encoding encoding = CodePagesEncodingProvider.Instance.GetEncoding(codePage) ?? Encoding.GetEncoding(codePage);
        string document = $"<?xml version='1.0' encoding='{declared}'?>{Document("", $"<node id='a'><desc>{text}</desc></node>")}";

        Assert.Equal([$"[] desc={text} id=a"], (await ImportAsync(encoding.GetBytes(document))).Elements);
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-32BE")]
    public async Task A_byte_order_mark_overrides_the_declaration(string name)
    {
        Encoding encoding = Encoding.GetEncoding(name);
        byte[] document = encoding.GetBytes("<?xml version='1.0' encoding='windows-1252'?><graph><node id='Zoé'/></graph>");

        Assert.Equal(["[] id=Zoé"], (await ImportAsync([.. encoding.Preamble, .. document])).Elements);
    }

    [Theory]
    [InlineData("", 2)]
    [InlineData("\u00EF\u00BB\u00BF", 2)]
    [InlineData("<?xml version='1.0' encoding='UTF-8'?>", 2)]
    [InlineData("<?xml version='1.0' encoding='US-ASCII'?>", 2)]
    [InlineData("<?xml version='1.0' encoding='ANSI_X3.4-1968'?>", 2)]
    [InlineData("<?xml version='1.0' encoding='Shift_JIS'?>", 2)]
    [InlineData("<?xml version='1.0' encoding='utf-16'?>", 1)]
    [InlineData("<?xml version='1.0' encoding='runes'?>", 1)]
    public async Task A_file_in_another_encoding_than_it_declares_is_refused_with_the_remedy(string start, int line)
    {
        ImportException refusal = await Assert.ThrowsAsync<ImportException>(
            () => ImportAsync(Encoding.Latin1.GetBytes($"{start}<graph>\n<node id='Zoé'/></graph>")));

        Assert.StartsWith($"g.graphml, line {line}: ", refusal.Message, StringComparison.Ordinal);
        Assert.Contains("save the file as UTF-8", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("<graphml><key id='d'/>\n<key id='d' attr.type='int'/></graphml>", "line 2: the key 'd' has two different declarations")]
    [InlineData(
        "<graph><node id='a'><data key='d'>1</data></node>\n<key id='d' attr.name='age'/></graph>",
        "line 2: the key 'd' is declared after")]
    [InlineData("<graph edgedefault='both'/>", "line 1: edgedefault='both' means neither directed nor undirected")]
    [InlineData("<graph>" + Loop + "><graph/></edge></graph>", "line 1: nested graphs")]
    [InlineData("<graph><hyperedge/></graph>", "line 1: nested graphs and hyperedges")]
    public async Task A_file_that_cannot_be_understood_is_refused_with_the_cause(string document, string message)
    {
        ImportException refusal = await Assert.ThrowsAsync<ImportException>(() => ImportAsync(Encoding.Latin1.GetBytes(document)));
        Assert.StartsWith($"g.graphml, {message}", refusal.Message, StringComparison.Ordinal);
    }

    [Theory, Slow]
    [InlineData("<node id='a'><data key='d'>", "<a>", XmlCursor.DepthMax, "the depth of nested elements")]
    [InlineData("<desc>", "<a>", XmlCursor.DepthMax, "the depth of nested elements")]
    [InlineData("<node", " a#=''", XmlCursor.AttributesMax + 1, "256 attributes")]
    [InlineData("", "<name#/>", 40_000, "distinct names")]
    [InlineData("", "<key id='k#'/>", GraphMlKeys.CountMax + 1, "100000 keys")]
    [InlineData("<node id='a'>", "<data key='k#'/>", GraphLimits.PropertiesPerElementMax + 1, "1024 properties")]
    [InlineData("<node id='a'><data key='d'>", "0123456789", 110_000, "a value exceeds")]
    [InlineData("<node id='", "0123456789", 500_000, "a tag, comment or CDATA section")]
    public async Task A_file_is_refused_where_it_exceeds_a_limit(string start, string repeated, int times, string cause)
    {
        // The document is incomplete, so a reader that continued to the end would report a different error.
        string document = $"<graph>{start}{Repeat(repeated, times)}>";

        ImportException refusal = await Assert.ThrowsAsync<ImportException>(() => ImportAsync(document));

        Assert.Contains(cause, refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Defaults_cannot_make_a_small_file_a_huge_graph()
    {
        string keys = Repeat($"<key id='k#'><default>{new string('x', 10_000)}</default></key>", 10);

        ImportException refusal = await Assert.ThrowsAsync<ImportException>(
            () => ImportAsync(Document(keys, Repeat("<node id='n#'/>", 200))));

        Assert.Contains("the defaults of keys exceed their limit", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(3, (await ImportAsync(Document(keys, Repeat("<node id='n#'/>", 3)))).Elements.Length);
    }

    [Fact]
    public async Task An_export_has_labels_types_and_plain_values_in_its_data()
    {
        string export = await ExportAsync(Document(
            "<key id='cost' attr.type='double'/>",
            "<node id='a' labels=':A:B'><data key='label'>two\nlines</data><data key='cost'>inf</data></node>"
                + "<edge source='a' target='a' label='T'><data key='labelE'>other</data></edge>"));

        XElement root = XElement.Parse(export);
        XNamespace space = root.Name.Namespace;
        Dictionary<string, string> names = root.Elements(space + "key")
            .ToDictionary(static key => key.Attribute("id")!.Value, static key => key.Attribute("attr.name")!.Value);
        Assert.Equal(
            ["labelV=A::B", "cost=Infinity", "id=a", "label=two\nlines", "_labelE=T", "labelE=other"],
            root.Descendants(space + "data").Select(data => $"{names[data.Attribute("key")!.Value]}={data.Value}"));
        Assert.Equal(
            ["[A,B] cost:float64=0x7ff0000000000000 id=a label=two\nlines", "T labelE=other"], (await ImportAsync(export)).Elements);
    }

    [Fact]
    public async Task An_export_with_labels_in_attributes_only_is_the_same_graph()
    {
        (string[] elements, string[] ignored) = await ImportAsync(
            """
            <graphml xmlns:simgraph="urn:simgraph:graphml" xmlns="http://graphml.graphdrawing.org/xmlns">
            <key id="d0" for="node" attr.name="labelV" attr.type="string" />
            <key id="d1" for="node" attr.name="labels" attr.type="string" simgraph:json="true" />
            <key id="d2" for="edge" attr.name="labelE" attr.type="string" />
            <graph edgedefault="directed">
            <node id="4096"><data key="d0">x</data><data key="d1">{"text":"y"}</data></node>
            <node id="4097" labels="[&quot;a:b&quot;]" />
            <edge id="4098" source="4096" target="4097" label="T"><data key="d2">T</data></edge></graph></graphml>
            """);

        Assert.Equal(["[] labelV=x labels=y", "[a:b]", "T labelE=T"], elements);
        Assert.Empty(ignored);
    }

    private static string Document(string keys, string graph) =>
        $"<graphml xmlns='http://graphml.graphdrawing.org/xmlns' xmlns:y='http://www.yworks.com/xml/graphml'>{keys}"
            + $"<graph edgedefault='directed'>{graph}</graph></graphml>";

    /// <summary>Repeats the text, replacing # with a sequence number.</summary>
    private static string Repeat(string text, int times) =>
        string.Concat(Enumerable.Range(0, times).Select(number => text.Replace("#", $"{number}", StringComparison.Ordinal)));

    private static async Task<string> ExportAsync(string document)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        await TransferFiles.ImportAsync(store, TransferFiles.Of("g.graphml", document));
        using StreamReader export = new((await TransferFiles.ExportAsync(store, FileFormat.GraphMl))[0].Open());
        return await export.ReadToEndAsync(TestContext.Current.CancellationToken);
    }

    private static Task<(string[] Elements, string[] Ignored)> ImportAsync(string document) =>
        ImportAsync(Encoding.UTF8.GetBytes(document));

    private static async Task<(string[] Elements, string[] Ignored)> ImportAsync(byte[] document)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        ImportSummary summary = await TransferFiles.ImportAsync(store, TransferFiles.Of("g.graphml", document));
        using StreamReader export = new((await TransferFiles.ExportAsync(store, FileFormat.JsonLines))[0].Open());
        string[] lines = (await export.ReadToEndAsync(TestContext.Current.CancellationToken)).TrimEnd().Split('\n');
        return ([.. lines.Skip(1).Select(Describe)], [.. summary.Ignored.Select(static part => $"{part.Count} {part.What}")]);
    }

    /// <summary>Formats the labels in brackets (or the edge type), then the properties. Text values are shown without their kind.</summary>
    private static string Describe(string line)
    {
        JsonElement element = JsonElement.Parse(line);
        string head = element.TryGetProperty("labels", out JsonElement labels)
            ? $"[{string.Join(',', labels.EnumerateArray())}]"
            : element.GetProperty("type").GetString()!;
        return head + string.Concat(element.GetProperty("properties").EnumerateObject().Select(static property =>
        {
            JsonProperty value = property.Value.EnumerateObject().Single();
            string text = value.Value.ValueKind == JsonValueKind.String ? value.Value.GetString()! : value.Value.GetRawText();
            return value.Name == "text" ? $" {property.Name}={text}" : $" {property.Name}:{value.Name}={text}";
        }));
    }
}
