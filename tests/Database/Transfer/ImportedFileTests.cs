using System.Text;
using SimGraph.Tests.Storage.Graph;
using SimGraph.Transfer.Importing;
using Xunit;

namespace SimGraph.Tests.Transfer;

public sealed class ImportedFileTests
{
    private const string TypedLines = """
        {"format":"simgraph-graph","version":1,"nodes":1,"edges":0,"indexes":0}

        {"node":"1","labels":[],"properties":{"n":12,"name":"Zoé"}}
        """;

    private const string Header = "{\"format\":\"simgraph-graph\",\"version\":1,\"nodes\":2,\"edges\":1,\"indexes\":0}";

    public static TheoryData<string, string, string> Spreadsheets
    {
        get
        {
            TheoryData<string, string, string> all = [];
            foreach (string encoding in (string[])["utf-8", "utf-8 with mark", "utf-16", "utf-16BE"])
            {
                foreach (string separator in (string[])[",", ";", "\t"])
                {
                    all.Add(encoding, separator, "\r\n");
                    all.Add(encoding, separator, "\n");
                }
            }

            return all;
        }
    }

    [Theory]
    [MemberData(nameof(Spreadsheets))]
    public async Task A_spreadsheet_is_read_in_each_encoding_and_with_each_separator(string encoding, string separator, string end)
    {
        string nodes = string.Join(end, "id|name|note", "1|Zoé|\"two\nlines, and; \"\"more\"\"\"", "007|=1+1|'x", "||", "")
            .Replace("|", separator, StringComparison.Ordinal);
        string edges = string.Join(end, "from|to|type", "1|007|KNOWS").Replace("|", separator, StringComparison.Ordinal);
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();

        await TransferFiles.ImportAsync(
            store, TransferFiles.Of("n.csv", Encode(encoding, nodes), "Person"), TransferFiles.Of("e.csv", Encode(encoding, edges)));

        Assert.Equal(
            [
                Header,
                """node 0,"labels":["Person"],"properties":{"id":{"text":"1"},"name":{"text":"Zo\u00E9"},"note":"""
                    + """{"text":"two\nlines, and; \u0022more\u0022"}}}""",
                """node 1,"labels":["Person"],"properties":{"id":{"text":"007"},"name":{"text":"=1\u002B1"},"note":"""
                    + """{"text":"\u0027x"}}}""",
                """edge 2 0 1,"type":"KNOWS","properties":{}}""",
            ],
            await TransferFiles.ContentAsync(store));
    }

    [Fact]
    public async Task Typed_headers_follow_the_neo4j_format()
    {
        const string People =
            """
            :ID(Person),name,born:int,height:double,alive:boolean,tags:string[],scores:long[],seen:datetime,note:IGNORE,:LABEL
            1,Ada,1815,1.6,false,a;b,1;2,2026-12-18T18:24:09+01:00,x,Person;Poet
            """;
        const string Films = "id:ID(Film),title:string\n1,\"\"\n";
        const string Roles = ":START_ID(Person),role,:END_ID(Film),:TYPE\n1,Lead,1,ACTED_IN\n";
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();

        await TransferFiles.ImportAsync(
            store, TransferFiles.Of("roles.csv", Roles), TransferFiles.Of("people.csv", People), TransferFiles.Of("films.csv", Films));

        Assert.Equal(
            [
                Header,
                """node 0,"labels":["Person","Poet"],"properties":{"alive":{"boolean":false},"born":{"int64":1815},"height":"""
                    + """{"float64":1.6},"name":{"text":"Ada"},"scores":{"int64s":[1,2]},"seen":"""
                    + """{"timestamp":"2026-12-18T17:24:09.0000000Z"},"tags":{"texts":["a","b"]}}}""",
                """node 1,"labels":[],"properties":{"id":{"text":"1"},"title":{"text":""}}}""",
                """edge 2 0 1,"type":"ACTED_IN","properties":{"role":{"text":"Lead"}}}""",
            ],
            await TransferFiles.ContentAsync(store));
    }

    [Fact]
    public async Task GraphMl_of_other_programs_is_read()
    {
        const string Document =
            """
            <?xml version="1.0"?>
            <!DOCTYPE graphml>
            <graphml xmlns="http://graphml.graphdrawing.org/xmlns">
              <key id="d0" for="node" attr.name="color" attr.type="string"><default>yellow</default></key>
              <key id="d1" for="edge" attr.name="weight" attr.type="double"/>
              <key id="labels" for="node" attr.name="labels"/>
              <graph id="G" edgedefault="undirected">
                <edge source="n1" target="n0"><data key="d1">1.5</data></edge><node id="n0"><data key="d0">green</data></node>
                <node id="n1"><data key="labels">:Person</data></node>
              </graph>
            </graphml>
            """;
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();

        await TransferFiles.ImportAsync(store, TransferFiles.Of("g.graphml", Document));

        Assert.Equal(
            [
                Header.Replace("\"edges\":1", "\"edges\":2", StringComparison.Ordinal),
                """node 0,"labels":[],"properties":{"color":{"text":"green"},"id":{"text":"n0"}}}""",
                """node 1,"labels":["Person"],"properties":{"color":{"text":"yellow"},"id":{"text":"n1"}}}""",
                """edge 2 1 0,"type":"edge","properties":{"directed":{"boolean":false},"weight":{"float64":1.5}}}""",
                """edge 3 0 1,"type":"edge","properties":{"directed":{"boolean":false},"weight":{"float64":1.5}}}""",
            ],
            await TransferFiles.ContentAsync(store));
    }

    [Theory]
    [InlineData("a.csv", "", "a.csv, line 1: the file is empty")]
    [InlineData("a.csv", "id:ID,age:int\n1,2\n\n2,x\n", "a.csv, line 4: property 'age': 'x' is not an integer")]
    [InlineData("a.csv", "x:double\n\"1,5\"\n", "a.csv, line 2: property 'x': '1,5' is not a number")]
    [InlineData("a.csv", "id:ID,name\n1,\"two\nlines\"\n1,b\n", "a.csv, line 4: node '1' is duplicated")]
    [InlineData("a.csv", "id:ID,name\n,b\n", "a.csv, line 2: the node has no id")]
    [InlineData("a.csv", "id:ID,name\n1\n", "a.csv, line 2: the row has 1 cells, and the header 2")]
    [InlineData("a.csv", "Report,\nid,name\n1,Ada\n", "a.csv, line 2: column 2 has a value but no name")]
    [InlineData("a.csv", "from,to,\n1,2,\n", "a.csv, line 2: there is no node '1'")]
    [InlineData("a.csv", "x:double\n1e400\n", "a.csv, line 2: property 'x': '1e400' does not fit")]
    [InlineData("a.csv", "x:int\n12.000\n", "a.csv, line 2: property 'x': '12.000' is not an integer")]
    [InlineData("a.csv", "a:color\n1\n", "a.csv, line 1: column 'a:color': there is no type 'color'")]
    [InlineData("a.csv", "a,a\n1,2\n", "a.csv, line 2: Property 'a' is duplicated")]
    [InlineData("a.csv", "a,b\n1,\"2\n3,4\n", "a.csv, line 2: ")]
    [InlineData("a.csv", "a,b\n1,5\" disk\n", "a.csv, line 2: ")]
    [InlineData("a.csv", ":START_ID\n1\n", "a.csv, line 1: the header names only one end of an edge")]
    [InlineData("a.csv", ":START_ID,:END_ID\n1,2\n", "a.csv, line 2: there is no node '1'")]
    [InlineData("a.csv", "from,to,:TYPE\n5,5,KNOWS\n", "a.csv, line 1: the header has :TYPE, but no :START_ID")]
    [InlineData("a.csv", ",born\nAda,1815\n", "a.csv, line 2: column 1 has a value but no name")]
    [InlineData("a.csv", "a\0,\0b\0\n\01\0,\02\0", "a.csv, line 1: the header has NUL characters")]
    [InlineData("a.csv", "id,name,n:int\n1,a,2\n2,b,3\nTotal,,5\n,,\n", "a.csv, line 4: the last row looks like a total")]
    [InlineData("a.csv", "a;b;c\n1;x;2 €\n2;y;3 €\n;\"Grand total:\";5 €", "a.csv, line 4: the last row looks like a total")]
    [InlineData("a.e", "5 5 1e400\n", "a.e, line 1: property 'weight': '1e400' does not fit")]
    [InlineData("a.graphml", "<graphml>\n<graph>\n<node/></graph></graphml>", "a.graphml, line 3: the node has no id")]
    [InlineData("a.graphml", "<graphml>\n<graph>\n", "a.graphml, line 3: ")]
    [InlineData("a.graphml", "<html/>", "a.graphml, line 1: the file has no graph")]
    [InlineData("a.graphml", "<graph>\n<node id='1'><graph/></node></graph>", "a.graphml, line 2: nested graphs")]
    [InlineData("a.v", "1\nx\n", "a.v, line 2: 'x' is not the number of a node")]
    [InlineData("a.e", "1 2 3 4\n", "a.e, line 1: the line has 4 numbers, and not 2 or 3")]
    [InlineData("a.jsonl", "", "a.jsonl, line 1: the file is empty")]
    [InlineData("a.jsonl", Header + "\n{}\n", "a.jsonl, line 2: ")]
    [InlineData("a.jsonl", Header + "\n", "a.jsonl, line 2: the header promises 2 nodes")]
    public async Task A_faulty_file_is_refused_with_its_line_and_nothing_is_imported(string name, string content, string message)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();

        ImportException refusal = await Assert.ThrowsAsync<ImportException>(
            () => TransferFiles.ImportAsync(store, TransferFiles.Of("whole.v", "5\n"), TransferFiles.Of(name, content)));

        Assert.StartsWith(message, refusal.Message, StringComparison.Ordinal);
        Assert.Equal(0, store.Store.NodeCount);
    }

    [Theory]
    [InlineData("a.csv", "utf-8", "n:int, name, city\n  \n12, Zoé, \n")]
    [InlineData("a.csv", "utf-8", ",n:int,name\n0,12.0,Zoé\n")]
    [InlineData("a.jsonl", "utf-8", TypedLines)]
    [InlineData("a.jsonl", "utf-16", TypedLines)]
    public async Task Files_are_read_as_people_and_their_tools_write_them(string name, string encoding, string content)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();

        await TransferFiles.ImportAsync(store, TransferFiles.Of(name, Encode(encoding, content)));

        string[] lines = await TransferFiles.ContentAsync(store);
        Assert.EndsWith("""{"n":{"int64":12},"name":{"text":"Zo\u00E9"}}}""", lines[^1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("name,n\nShell,1\nTotal,2\nBP,3\n", 3)]
    [InlineData("name,n,city\nShell,1,London\nTotal,2,Paris\n", 2)]
    [InlineData("name\nShell\nTotal\n", 2)]
    [InlineData("name,n\nTotal,2\n", 1)]
    public async Task Data_that_is_named_total_is_imported(string content, int nodes)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        Assert.Equal(nodes, (await TransferFiles.ImportAsync(store, TransferFiles.Of("a.csv", content))).Nodes);
    }

    [Theory]
    [InlineData("a.csv", "id:int\n7\n", """[],"properties":{"id":{"int64":7}}}""")]
    [InlineData(
        "a.graphml", "<graphml><key id='labels'><default>:A</default></key><graph><node id='1'/></graph></graphml>",
        """["A"],"properties":{"id":{"text":"1"}}}""")]
    public async Task Ids_and_labels_follow_their_declaration(string name, string content, string expected)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        await TransferFiles.ImportAsync(store, TransferFiles.Of(name, content));
        Assert.EndsWith(expected, (await TransferFiles.ContentAsync(store))[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_in_another_encoding_is_refused()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        ImportException refusal = await Assert.ThrowsAsync<ImportException>(
            () => TransferFiles.ImportAsync(store, TransferFiles.Of("a.csv", Encoding.Latin1.GetBytes("name\nAda\nZoé\n"))));
        Assert.Equal("a.csv, line 3: the text is not in UTF-8: save the file as UTF-8", refusal.Message);
    }

    private static byte[] Encode(string name, string text)
    {
        const string WithMark = " with mark";
        bool hasMark = !name.Equals("utf-8", StringComparison.Ordinal);
        Encoding encoding = Encoding.GetEncoding(name.Replace(WithMark, "", StringComparison.Ordinal));
        return [.. hasMark ? encoding.GetPreamble() : [], .. encoding.GetBytes(text)];
    }
}
