using System.IO.Compression;
using System.Text;
using SimGraph.Tests.Storage.Graph;
using SimGraph.Transfer.Csv;
using SimGraph.Transfer.Importing;
using Xunit;

namespace SimGraph.Tests.Transfer;

/// <summary>Every cell of a CSV file or member of a JSON line is imported, counted as ignored, or refused with its cause.</summary>
public sealed class CsvDialectTests
{
    private const string People = "id,name\n1,Ada\n2,Charles\n";
    private const string Lines = """{"format":"simgraph-graph","version":1,"nodes":1,"edges":0,"indexes":0}""" + "\n";

    [Theory]
    [InlineData("Source,Target,Weight\n1,2,1.5\n", "0>1 edge Weight=float64:1.5")]
    [InlineData("Id,Type,Source,Target,Label\n7,Directed,1,2,x\n", "0>1 edge Id=7 Label=x Type=Directed")]
    [InlineData("source;target;type\n1;2;KNOWS\n", "0>1 KNOWS")]
    [InlineData("~id,~from,~to,~label,weight:Double(single)\ne1,1,2,knows,0.5\n", "0>1 knows id=e1 weight=float64:0.5")]
    [InlineData("\"_start\",\"_end\",\"_type\",\"since\"\n\"1\",\"2\",\"KNOWS\",\"\"\n", "0>1 KNOWS")]
    [InlineData(":START_ID:int,:END_ID:int\n1,2\n", "0>1 edge")]
    [InlineData(":START_ID{id-type:long},:END_ID{id-type:long}\n1,2\n", "0>1 edge")]
    [InlineData("# Directed graph: a, b\n# Nodes: 2 Edges: 1\n# FromNodeId\tToNodeId\n1\t2\n", "0>1 edge")]
    [InlineData("# FromNodeId ToNodeId\n1 2\n", "0>1 edge")]
    [InlineData("% asym unweighted\n2 1 3\n", "1>0 edge weight=float64:3")]
    [InlineData("Source, Target, Type\n1, 2, KNOWS\n", "0>1 KNOWS")]
    [InlineData("node_1,node_2\n1,2\n", "0>1 edge")]
    [InlineData(",src,dst\n0,1,2\n", "0>1 edge")]
    public async Task Edge_files_of_other_programs_become_edges(string edges, string expected) =>
        Assert.Equal(["id=1 name=Ada", "id=2 name=Charles", expected], (await ImportAsync(People, edges)).Elements);

    [Theory]
    [InlineData("id;Preis (EUR, netto)\n1;1,5\n", "Preis (EUR, netto)=float64:1.5 id=1")]
    [InlineData("Name;Preis (EUR, netto)\na;1,5\n", "Name=a Preis (EUR, netto)=float64:1.5")]
    [InlineData("Name, first;City\nAda;London\n", "City=London Name, first=Ada")]
    [InlineData("a,b\tc\n1,2\t3\n", "a,b=float64:1.2 c=int64:3")]
    [InlineData("sep=;\r\na,b;c\r\n1,2;3\r\n", "a,b=float64:1.2 c=int64:3")]
    [InlineData("a|b\n1|2\n", "a=int64:1 b=int64:2")]
    [InlineData("land,2019,2020\nChile,1,2\n", "2019=int64:1 2020=int64:2 land=Chile")]
    [InlineData("word:string,count\ncount,2\n", "count=int64:2 word=count")]
    [InlineData("full name\nAda Lovelace\n", "full name=Ada Lovelace")]
    [InlineData("id:ID(People){id-type:long},name\n7,Ada\n", "id=int64:7 name=Ada")]
    [InlineData("id:ID{label:Person, id-type:long},name\n7,Ada\n", ":Person id=int64:7 name=Ada")]
    [InlineData("~id,~label,tags:String(set)[],ok:Bool\nv1,a;b,x\\;y;z,true\n", ":a :b id=v1 ok=boolean:true tags=texts:[\"x;y\",\"z\"]")]
    [InlineData("id, name, note\n1, \"Lovelace, Ada\" , \" x\"\n", "id=1 name=Lovelace, Ada note= x")]
    [InlineData("id,name,note\n1, \"Ada\", x \n", "id=1 name=Ada note= x ")]
    [InlineData("#,name\n1,Ada\n", "#=int64:1 name=Ada")]
    [InlineData("# exported, with a 5\" disk\ncolor,name\n#fff,white\n# the end, really\n", "color=#fff name=white")]
    [InlineData("id,name,destination,source\n1,BA1,JFK,LHR\n", "destination=JFK id=1 name=BA1 source=LHR")]
    public async Task Node_files_of_other_programs_are_read(string nodes, string expected) =>
        Assert.Equal([expected], (await ImportAsync(nodes)).Elements);

    [Theory]
    [InlineData("", "2026-12-18 18:24:09", "18:24:09")]
    [InlineData("", "2026-12-18 18:24:09+01", "17:24:09")]
    [InlineData("", "2026-12-18 8:24:09 +0100", "07:24:09")]
    [InlineData("", "2026-12-18 18:24:09 UTC", "18:24:09")]
    [InlineData("", "2026-12-18T18:24+01:00[Europe/Berlin]", "17:24:00")]
    [InlineData("", "2026-12-18", "00:00:00")]
    [InlineData("{timezone:+02:00}", "2026-12-18 18:24:09", "16:24:09")]
    [InlineData("{timezone:Europe/Berlin}", "2026-12-18 18:24:09Z", "18:24:09")]
    public async Task Times_are_read_as_databases_write_them(string options, string cell, string expected) =>
        Assert.Equal([$"at=timestamp:\"2026-12-18T{expected}.0000000Z\""], (await ImportAsync($"at:datetime{options}\n{cell}\n")).Elements);

    [Theory]
    [InlineData(",", "900|12000|-85|0", "int64:900|int64:12000|int64:-85|int64:0")]
    [InlineData(",", "1||NA| 2 |\"3\"|\"\"", "int64:1|||int64:2|int64:3|")]
    [InlineData(",", "1|2.5|1e-05|1.250", "float64:1|float64:2.5|float64:1E-05|float64:1.25")]
    [InlineData(",", "9007199254740993|0.5", "int64:9007199254740993|float64:0.5")]
    [InlineData(",", "+5|\u22123|\uFF11\uFF12", "int64:5|int64:-3|int64:12")]
    [InlineData(";", "1,5|-0,25|1,250|7", "float64:1.5|float64:-0.25|float64:1.25|float64:7")]
    [InlineData(";", "1.5|1.250", "float64:1.5|float64:1.25")]
    [InlineData(",", "0.0|-0.0|.5|0.5", "float64:0|float64:-0|float64:0.5|float64:0.5")]
    [InlineData(",", "12345|00123", "12345|00123")]
    [InlineData(",", "+4930123456|110", "+4930123456|110")]
    [InlineData(",", "9223372036854775808|1", "9223372036854775808|1")]
    [InlineData(",", "12|12a|NA", "12|12a|NA")]
    [InlineData(",", "2310009E13|1", "2310009E13|1")]
    [InlineData(",", "192.168.100.200|NA", "192.168.100.200|NA")]
    public async Task A_column_without_a_type_holds_numbers_if_all_its_cells_are(string separator, string cells, string expected)
    {
        string rows = string.Concat(cells.Split('|').Select((cell, i) => $"{i}{separator}{cell}\n"));

        (string[] elements, _) = await ImportAsync($"id{separator}n\n{rows}");

        Assert.Equal(expected.Split('|').Select(static (value, i) => value.Length == 0 ? $"id={i}" : $"id={i} n={value}"), elements);
    }

    [Fact]
    public async Task Cells_that_look_like_numbers_and_are_not_imported_as_such_are_reported() => Assert.Equal(
        [
            "0.csv: 1 marks for missing numbers in column 'a', such as 'NA'",
            "0.csv: 1 number formats in column 'b', which holds texts because line 3 has '8S'",
        ],
        (await ImportAsync("a,b,c:string\n1,2,3\nNA,8S,4\n")).Ignored);

    [Theory]
    [InlineData("ann,bob\ncy,dan\n", true)]
    [InlineData("ann,bob\n", true)]
    [InlineData("ann,1 Main St\ncy,20 High St\n", true)]
    [InlineData("name,born\nAda,1815-12-10\n", false)]
    [InlineData("name:string,city\nAda,Bath\n", false)]
    public async Task A_header_that_nothing_tells_from_a_row_is_reported(string file, bool isReported) => Assert.Equal(
        isReported ? [$"0.csv: 1 first rows that look like the others, and were taken for the header: '{file.Split('\n')[0]}'"] : [],
        (await ImportAsync(file)).Ignored);

    [Fact]
    public async Task Numbered_ends_are_no_header() =>
        Assert.Equal(["id=node1", "id=node2", "0>1 edge"], (await ImportAsync("source,target\nnode1,node2\n")).Elements);

    [Fact]
    public async Task Uneven_notations_of_numbers_are_reported() => Assert.Equal(
        [
            "0.csv: 1 trailing zeros in column 'a', as in '3.10'", "0.csv: 1 trailing zeros in column 'c', as in '1.0'",
            "0.csv: 1 exponents in column 'd', as in '1e3'",
        ],
        (await ImportAsync("a,b,c,d\n3.10,3.10,1.0,1e3\n3.9,3.90,1,1000\n")).Ignored);

    [Theory]
    [InlineData("source,target")]
    [InlineData("\uFEFFSource,\"Target\"")]
    public async Task The_headers_of_joined_files_are_skipped_and_counted(string header)
    {
        (string[] elements, string[] ignored) = await ImportAsync($"source,target\nann,bob\n{header}\nbob,cy\n");

        Assert.Equal(["id=ann", "id=bob", "id=cy", "0>1 edge", "1>2 edge"], elements);
        Assert.Equal(["0.csv: 1 rows that repeat the header"], ignored);
    }

    [Theory]
    [InlineData("zip\n10115\n", "zip\n01067\n", "zip=10115|zip=01067")]
    [InlineData("zip\n01067\n", "zip\n10115\n", "zip=01067|zip=10115")]
    [InlineData("zip\n10115\n", "zip:string\n20095\n", "zip=10115|zip=20095")]
    [InlineData("n,k:int\nNA,\n", "n\n7\n", "|n=int64:7")]
    public async Task A_column_has_one_kind_in_all_files(string first, string second, string expected)
    {
        (string[] elements, string[] ignored) = await ImportAsync(first, second);

        Assert.Equal(expected.Split('|'), elements);
        Assert.Single(ignored);
    }

    [Theory]
    [InlineData("10115", "01067", "differences between the texts of column 'zip' and its numbers in the graph")]
    [InlineData("01067", "10115", "differences between the numbers of column 'zip' and its texts in the graph")]
    public async Task Another_kind_in_the_graph_is_reported(string first, string second, string report)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        await TransferFiles.ImportAsync(store, TransferFiles.Of("a.csv", $"zip\n{first}\n"));

        ImportSummary summary = await TransferFiles.ImportAsync(store, TransferFiles.Of("b.csv", $"zip\n{second}\n"));

        Assert.Equal([new("b.csv", report, 1)], summary.Ignored);
    }

    [Fact]
    public async Task Another_kind_under_another_label_is_reported()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();

        ImportSummary summary = await TransferFiles.ImportAsync(
            store, TransferFiles.Of("a.csv", "size\n42\n", "Shoe"), TransferFiles.Of("b.csv", "size,k:int\nXL,\n", "Shirt"));

        Assert.Equal([":Shoe size=int64:42", ":Shirt size=XL"], await TransferFiles.DescribeAsync(store));
        Assert.Equal([new("a.csv", "differences between the numbers of column 'size' and its texts in b.csv", 1)], summary.Ignored);
    }

    [Theory]
    [InlineData("Source,Target,Type\n1,2,Undirected\n", 2)]
    [InlineData("source;target;TYPE\n1;2; UNDIRECTED\n2;1;directed\n1;1;undirected\n", 4)]
    [InlineData("from,to,type\n1,2,undirected\n", 2)]
    [InlineData(":START_ID,:END_ID,directed:boolean\n1,2,false\n", 2)]
    [InlineData("# Undirected graph: a\n# FromNodeId\tToNodeId\n1\t2\n", 2)]
    [InlineData("% sym unweighted\n1 2\n", 2)]
    [InlineData("source,target,Edge Type\n1,2,Undirected\n", 2)]
    [InlineData("source,target,is_directed\n1,2,False\n2,1,True\n", 3)]
    [InlineData("source,target,undirected,redirected\n1,2,yes,1\n2,1,no,0\n", 3)]
    [InlineData("# undirected\nsource,target,type\n1,2,\n2,1,Directed\n", 3)]
    public async Task An_undirected_row_becomes_an_edge_in_each_direction(string edges, int count)
    {
        string[] elements = (await ImportAsync(People, edges)).Elements[2..];

        Assert.Equal(["0>1", "1>0"], elements[..2].Select(static edge => edge[..3]));
        Assert.Equal(count, elements.Length);
    }

    [Fact]
    public async Task Directed_is_a_type_among_other_types() => Assert.Equal(
        ["0>1 DIRECTED", "1>0 ACTED_IN"], (await ImportAsync(People, "source,target,type\n1,2,DIRECTED\n2,1,ACTED_IN\n")).Elements[2..]);

    [Fact]
    public async Task A_table_of_APOC_has_nodes_and_edges()
    {
        const string Table =
            """
            "_id","_labels","name","_start","_end","_type","since"
            "10",":User:Admin","Ada",,,,
            "11",":User","",,,,
            ,,,"10","11","KNOWS","1833"
            """;

        Assert.Equal([":Admin :User _id=10 name=Ada", ":User _id=11", "0>1 KNOWS since=int64:1833"], (await ImportAsync(Table)).Elements);
    }

    [Fact]
    public async Task Edge_lists_without_a_file_of_nodes_define_their_nodes()
    {
        (string[] elements, string[] ignored) = await ImportAsync("# a comment\n5\t1\n5\t2\n", "Source,Target\n2,9\n");

        Assert.Equal(["id=5", "id=1", "id=2", "id=9", "0>1 edge", "0>2 edge", "2>3 edge"], elements);
        Assert.Equal(["0.csv: 1 comment lines"], ignored);
    }

    [Fact]
    public async Task Everything_that_is_skipped_is_counted_once()
    {
        (_, string[] ignored) = await ImportAsync(
            "# first\n,id:ID,x:IGNORE,at:point{crs:WGS-84}\n0,1,a,\n# second\n1,2,b,\n2,3,,\n", "from,to\n# third\n1,2\n");

        Assert.Equal(
            [
                "0.csv: 3 row numbers in the unnamed first column", "0.csv: 2 cells of columns marked :IGNORE", "0.csv: 2 comment lines",
                "0.csv: 1 options of column 'at:point{crs:WGS-84}'", "1.csv: 1 comment lines",
            ],
            ignored);
    }

    [Fact]
    public async Task Unknown_members_of_JSON_lines_are_counted()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();

        ImportSummary summary = await TransferFiles.ImportAsync(
            store, TransferFiles.Of("a.jsonl", Lines + """{"node":"1","labels":[],"properties":{},"name":"Ada"}"""));

        Assert.Equal([new IgnoredCount("a.jsonl", "members named 'name'", 1)], summary.Ignored);
    }

    [Theory]
    [InlineData("a.csv", "Name;Preis, netto\na;1,5\n", "line 1: the separator may be ',' or ';'")]
    [InlineData("a.csv", "id;n\n1;5\n2;1,250\n", "line 3: '1,250' in column 'n' may have a decimal comma or a thousands separator")]
    [InlineData("a.csv", "id;n\n1;5\n2;1.250\n", "line 3: '1.250' in column 'n' may have a decimal point or a thousands separator")]
    [InlineData("a.csv", "id;n\n1;0,5\n2;1.250\n", "line 2: '0,5' in column 'n' has a comma, and '1.250' a point")]
    [InlineData("a.csv", "id;n\n1;1.250,5\n", "line 2: '1.250,5' in column 'n' has thousands separators")]
    [InlineData("a.csv", "id,n\n1,\"12,000\"\n", "line 2: '12,000' in column 'n' has a comma")]
    [InlineData("a.csv", "n\n4\n(3)\n", "line 3: '(3)' in column 'n' looks like a negative number")]
    [InlineData("a.csv", "source,target,type\n1,2,Undirected\n2,3,Undirectd\n", "line 3: the cell of column 'type' is no direction")]
    [InlineData("a.csv", "source,target,directed\n1,2,false\n2,3,ture\n", "line 3: the cell of column 'directed' is no direction")]
    [InlineData("a.csv", "%%MatrixMarket matrix coordinate real symmetric\n2 2 1\n2 1 0.5\n", "line 1: the file is a Matrix Market")]
    [InlineData("a.csv", "1,Ada\n2,Charles\n", "line 1: the first row begins with a number, so the header seems to be missing")]
    [InlineData("a.csv", "Oslo,road,Bergen\nBergen,road,Molde\n", "line 2: the row has most cells of the first, so the header seems")]
    [InlineData("a.csv", "ann,bob\ncy,dan\nbob,eve\n", "line 3: 'bob' in the first row looks like 'bob'")]
    [InlineData("a.csv", "name,height,mass\ntext,cm,kg\nAda,170,60\n", "line 2: the row has words where all others have numbers")]
    [InlineData("a.csv", "name,area\n,m2\nOslo,454\n", "line 2: the row has words where all others have numbers")]
    [InlineData("a.csv", "u1,u2\nu3,u4\n", "line 2: 'u1' in the first row looks like 'u3'")]
    [InlineData("a.csv", "Ada,1815,1852\nMary,1780,1872\n", "line 2: '1815' in the first row looks like '1780'")]
    [InlineData("a.csv", "Ada,ada@a.example\nMary,mary@b.example\n", "line 2: 'ada@a.example' in the first row looks like")]
    [InlineData("a.csv", "Ada,2026-01-02\nMary,2025-11-12\n", "line 2: '2026-01-02' in the first row looks like")]
    [InlineData("a.csv", "source,target\nann,bob\ntarget,source\ncy,bob\n", "line 3: the row looks like the header of another file")]
    [InlineData("a.csv", "source,target\nann,bob\nFrom,To\ncy,bob\n", "line 3: the row looks like the header of another file")]
    [InlineData("a.csv", "id,name\n1,Ada\nid,title\n2,Emma\n", "line 3: the row looks like the header of another file")]
    [InlineData("a.csv", "name,city\nAda,Bath\n\uFEFFtitle,genre\n", "line 3: the row looks like the header of another file")]
    [InlineData("a.csv", "name,v\na,3.10\nb,3.9\nc,3.1\n", "line 4: '3.1' in column 'v' would become the same number as '3.10'")]
    [InlineData("a.csv", "v\n9007199254740992.0\n9007199254740993.0\n", "line 3: '9007199254740993.0' in column 'v' would become")]
    [InlineData("a.csv", "Report\nid;name\n1;Ada\n", "line 2: the row has 2 cells, and the header 1: remove titles")]
    [InlineData("a.csv", "# one\n\n# two\nid,n:int\n1,x\n", "line 5: property 'n'")]
    [InlineData("a.csv", "id:ID{color:red}\n1\n", "line 1: column 'id:ID{color:red}': the option 'color:red' does not apply")]
    [InlineData("a.csv", "at:datetime{timezone:Europe/Berlin}\n2026-12-18 18:24\n", "line 2: property 'at': the zone 'Europe/Berlin'")]
    [InlineData("a.csv", "~id,~from,~to\ne,1,2\n", "line 2: there is no node '1' in the files of this import: to refer")]
    [InlineData("a.csv", "_id,_labels,_start,_end\n1,:A,1,1\n", "line 2: the row has the start of an edge, and the id")]
    [InlineData("a.csv", "<?xml version='1.0'?><graphml/>", "line 1: the file is XML")]
    [InlineData("a.csv", Lines, "line 1: the file is JSON")]
    [InlineData("a.csv", "PK\u0003\u0004", "line 1: the file is a zip archive or a workbook")]
    [InlineData("a.jsonl", People, "line 1: the file does not begin with the header of JSON lines")]
    [InlineData("a.jsonl", """{"node":"1","labels":[],"properties":{}}""", "line 1: the header is missing")]
    [InlineData("a.jsonl", Lines + """{"node":"1","properties":{}}""", "line 2: the line lacks the member 'labels'")]
    [InlineData("a.jsonl", Lines + """{"node":"1","labels":["a"],"labels":[],"properties":{}}""", "line 2: Duplicate property 'labels'")]
    public async Task A_refusal_names_its_cause(string name, string content, string message) =>
        Assert.StartsWith($"{name}, {message}", await RefusalAsync(name, Encoding.UTF8.GetBytes(content)), StringComparison.Ordinal);

    [Theory]
    [InlineData("a.csv")]
    [InlineData("a.jsonl")]
    [InlineData("a.graphml")]
    public async Task Undeclared_gzip_is_reported(string name)
    {
        using MemoryStream packed = new();
        await using (GZipStream gzip = new(packed, CompressionLevel.Fastest))
        {
            gzip.Write("id\n1\n"u8);
        }

        Assert.Contains("compressed with gzip", await RefusalAsync(name, packed.ToArray()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Broken_UTF_16_is_refused_instead_of_replaced() => Assert.Contains(
        "byte order mark",
        await RefusalAsync("a.csv", [0xFF, 0xFE, .. Encoding.Unicode.GetBytes("name\n"), 0x00, 0xD8, 0x41, 0x00]),
        StringComparison.Ordinal);

    [Fact]
    public async Task UTF_8_that_is_appended_to_UTF_16_is_refused() => Assert.Contains(
        "byte order mark", await RefusalAsync("a.csv", [0xFF, 0xFE, .. Encoding.Unicode.GetBytes("name\nr1\n"), .. "r2\r\n"u8]),
        StringComparison.Ordinal);

    [Fact]
    public async Task The_column_limit_is_exact()
    {
        string widest = new(',', CsvHeader.ColumnsMax - 1);

        Assert.Equal(["a=int64:1"], (await ImportAsync($"a{widest}\n1{widest}\n")).Elements);
        Assert.EndsWith(
            "more than 16384 columns, which is the limit", await RefusalAsync("a.csv", Encoding.UTF8.GetBytes($"a{widest},\n1{widest},\n")),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_header_beyond_the_limit_is_refused_before_the_rest_is_read()
    {
        using CountingStream file = new(Encoding.UTF8.GetBytes($"a{new string(',', 8_000_000)}\n"));
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();

        await Assert.ThrowsAsync<ImportException>(
            () => TransferFiles.ImportAsync(store, TransferFiles.Of("a.csv", string.Empty) with { Open = file.Rewound }));

        Assert.InRange(file.Position, 1, 2 * CsvLayout.SampleBytes);
    }

    private static async Task<string> RefusalAsync(string name, byte[] content)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        ImportFile file = TransferFiles.Of(name, content);
        return (await Assert.ThrowsAsync<ImportException>(() => TransferFiles.ImportAsync(store, file))).Message;
    }

    /// <summary>Imports CSV files, and returns a short line for each element and for each count of ignored parts.</summary>
    private static async Task<(string[] Elements, string[] Ignored)> ImportAsync(params string[] files)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        ImportSummary summary = await TransferFiles.ImportAsync(
            store, [.. files.Select(static (text, i) => TransferFiles.Of($"{i}.csv", text))]);
        return (
            await TransferFiles.DescribeAsync(store),
            [.. summary.Ignored.Select(static part => $"{part.File}: {part.Count} {part.What}")]);
    }

    /// <summary>Keeps its position after disposal.</summary>
    private sealed class CountingStream(byte[] content) : MemoryStream(content)
    {
        public CountingStream Rewound()
        {
            Position = 0;
            return this;
        }

        public override void Close()
        {
        }
    }
}
