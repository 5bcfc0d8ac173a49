using System.Collections.Immutable;
using System.Globalization;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>
/// The model of one client's import: a chain of nodes, each with its position and a number. <see cref="Name"/> serves as the label, the
/// edge type and the number's key.
/// </summary>
internal sealed class ImportedGraph
{
    /// <summary>A text property of each node, which a spreadsheet would interpret as a formula.</summary>
    public const string Note = "=1+1";

    /// <summary>The possible numbers, in ascending order. A decimal holds each exactly; a double does not.</summary>
    public static readonly ImmutableArray<string> Numbers =
        ["-9007199254740993", "-0.5", "5", "10", "10.0", "10.5", "15", "9007199254740992.0", "9007199254740993"];

    private readonly string[] _numbers;

    public ImportedGraph(string client, Random random)
    {
        Name = $"of-{client}";

        // Some graphs are large enough for several batches per import lane.
        int nodes = 2 + random.Next(random.Next(3) == 0 ? 24 : 6);
        _numbers = [.. Enumerable.Range(0, nodes).Select(_ => Numbers[random.Next(Numbers.Length)])];
        HttpRequest request = random.Next(3) switch { 0 => AsJsonLines(), 1 => AsCsv(random), _ => AsGraphMl() };
        Request = request with { Compressions = random.Next(4) == 1 ? 1 : 0 };
    }

    public string Name { get; }

    /// <summary>The request that imports the graph.</summary>
    public HttpRequest Request { get; }

    /// <summary>A line for each node and edge.</summary>
    public IEnumerable<string> Elements => Nodes(i => NodeLine(i, KindOf(i), ValueOf(_numbers[i]))).Concat(Edges(i => EdgeLine(i, i + 1)));

    public int EdgeCount => _numbers.Length - 1;

    public static string NodeLine(int position, string kind, decimal value) =>
        string.Create(CultureInfo.InvariantCulture, $"node {position} {kind} {value:0.0}");

    public static string EdgeLine(int from, int to) => $"edge {from} {to}";

    /// <summary>How many nodes have a number in the range, which excludes its upper bound.</summary>
    public int CountBetween(string from, string to) =>
        _numbers.Select(ValueOf).Count(value => value >= ValueOf(from) && value < ValueOf(to));

    private static decimal ValueOf(string number) => decimal.Parse(number, CultureInfo.InvariantCulture);

    private string KindOf(int position) => _numbers[position].Contains('.', StringComparison.Ordinal) ? "float64" : "int64";

    private IEnumerable<string> Nodes(Func<int, string> write) => Enumerable.Range(0, _numbers.Length).Select(write);

    private IEnumerable<string> Edges(Func<int, string> write) => Enumerable.Range(0, EdgeCount).Select(write);

    private static HttpRequest Post(string format, IEnumerable<string> lines) =>
        new("POST", $"/import?format={format}", $"{string.Join("\r\n", lines)}\r\n");

    private HttpRequest AsJsonLines() => Post(
        "jsonl",
        [
            $$"""{"format":"simgraph-graph","version":1,"nodes":{{_numbers.Length}},"edges":{{EdgeCount}},"indexes":0}""",
            .. Nodes(i => $$"""{"node":"{{i + 1}}","labels":["{{Name}}"],"""
                + $$""" "properties":{"note":"{{Note}}","at":{{i}},"{{Name}}":{{_numbers[i]}} } }"""),
            .. Edges(i => $$"""{"edge":"{{i + 100}}","from":"{{i + 1}}","to":"{{i + 2}}","type":"{{Name}}","properties":{} }"""),
        ]);

    private HttpRequest AsCsv(Random random)
    {
        // With such a preamble, a delimiter straddles the end of a buffer of any common size.
        string preamble = random.Next(2) == 0 ? string.Empty : new string('p', (1 << random.Next(12, 16)) - random.Next(8));
        string part = $"--part\r\nContent-Disposition: form-data; name=\"{Name}\"\r\n";
        string[] lines =
        [
            preamble, part, $":ID,at:int,{Name}:long,{Name}:double,note",
            .. Nodes(i => KindOf(i) == "int64" ? $"{i},{i},{_numbers[i]},,{Note}" : $"{i},{i},,{_numbers[i]},{Note}"),
            part, "# edges", "from;to", .. Edges(static i => $"{i};{i + 1}"), "--part--",
        ];
        return Post("csv", lines) with { Headers = "Content-Type: multipart/form-data; boundary=part" };
    }

    private HttpRequest AsGraphMl() => Post(
        "graphml",
        [
            $"<graphml><key id='at' attr.type='int'/><key id='int64' attr.name='{Name}' attr.type='long'/>",
            $"<key id='float64' attr.name='{Name}' attr.type='double'/><key id='note' attr.type='string'/><graph>",
            .. Edges(i => $"<edge source='{i}' target='{i + 1}' label='{Name}'/>"),
            .. Nodes(i => $"<node id='{i}' labels=':{Name}'><data key='at'>{i}</data><data key='note'>{Note}</data>"
                + $"<data key='{KindOf(i)}'>{_numbers[i]}</data></node>"),
            "</graph></graphml>",
        ]);
}
