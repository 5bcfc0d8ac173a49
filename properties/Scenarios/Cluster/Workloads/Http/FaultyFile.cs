using System.Collections.Immutable;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>An import that must be refused without leaving any element.</summary>
/// <param name="Request">The request. A valid line precedes the faulty one, to check that the entire file is refused.</param>
/// <param name="Status">The expected response status.</param>
/// <param name="Reason">Text that the response must contain.</param>
internal sealed record FaultyFile(HttpRequest Request, int Status, string Reason)
{
    /// <summary>The label of the nodes in these files.</summary>
    public const string Label = "faulty";

    private const string Multipart = "Content-Type: multipart/form-data; boundary=part";
    private const string Header = """{"format":"simgraph-graph","version":1,"nodes":2,"edges":0,"indexes":0}""";
    private const string Node = $$$"""{"node":"1","labels":["{{{Label}}}"],"properties":{}}""";

    /// <summary>
    /// A node with a default, a list, markup, a yEd caption and an unknown element, followed by nesting that is too deep.
    /// </summary>
    private static readonly string OfOtherPrograms = $"""
        <graphml xmlns:y="http://www.yworks.com/xml/graphml"><key id="a"><default>x</default></key><key id="l" attr.list="string"/>
        <key id="y" yfiles.type="nodegraphics"/><key id="id"/><graph><node id="1" labels=":{Label}"><data key="l">["a"]</data>
        <data key="m">a &amp; <b c="d">e</b></data><data key="y"><y:ShapeNode><y:NodeLabel>f</y:NodeLabel></y:ShapeNode></data>
        <data key="id">1</data><other/></node><node id="2"><data key="m">{string.Concat(Enumerable.Repeat("<a>", 200))}
        """;

    /// <summary>All faulty files. The first is faulty only if there is an index on the key <c>indexed</c>.</summary>
    public static ImmutableArray<FaultyFile> All { get; } =
    [
        Csv($"id,indexed\n1,{new string('x', 5_000)}\n", "line 2"),
        Csv("id:ID,age:int\n1,5\n2,five\n", "line 3"),
        Csv("id:ID,age:int\n1,5\n1,6\n", "line 3"),
        Csv("id:ID, name\n1, a\n2, b, c\n", "line 3"),
        Csv("id:ID,name\n1,a\n2,\"open\n", "line 3"),
        Csv("id:ID,age:years\n1,5\n", "years"),
        Csv("id:ID,ok:boolean,x:double\n1,true,1.5\n2,true,1e400\n", "line 3"),
        Of("jsonl", $"{Header}\n{Node}\n{{\"node\":\n", "line 3"),
        Csv("# a comment\nid:ID{id-type:long},x:IGNORE\n1,a\nb,c\n", "line 4"),
        Csv("id;n\n1;5\n2;1,250\n", "line 3"),
        Csv("Name;Price, net\na;1,5\n", "separator"),
        Csv("~id,tags:String[]\n1,a\\;b\n1,c\n", "line 3"),
        Csv("_id,_labels,_start,_end\n1,:A,,\n,,1,2\n", "line 3"),
        Csv("# FromNodeId\tToNodeId\n1\t2\n3\n", "line 3"),
        Csv("1 2\n3 4 5\n", "line 2"),
        Csv("name,version\na,3.10\nb,3.1\n", "line 3"),
        Csv("Oslo,road,Bergen\nBergen,road,Molde\n", "header seems to be missing"),
        Csv("id,name\n1,a\nid,name\nname,id\n", "line 4"),
        Csv("source,target\na,b\n", "key=id"),
        Of($"csv&label={Label}&key=name", "id,name\n1,a\n2,\n", "line 3"),
        Of($"csv&label={Label}&key=name", "id,name\n1,a\n2,a\n", "line 3"),
        Of($"csv&label={Label}&key=id", "source,target\nnobody,nobody\n", "no node has"),
        Csv($"a{new string(',', 16_384)}\n", "columns"),
        Csv("<?xml version='1.0'?>", "format=graphml"),
        Of("jsonl", $"{Node}\n", "header"),
        Of("jsonl", $"{Header}\n{Node}\n", "bad-file"),
        Of("graphml", $"<graphml><graph>\n<node id='1' labels=':{Label}'/>\n<edge source='1' target='2'/></graph></graphml>", "line 3"),
        Of("graphml", $"<graphml><graph>\n<node id='1' labels=':{Label}'/>\n<node", "line 3"),
        Of("graphml", OfOtherPrograms, "depth"),
        new(Csv("--part\r\n\r\nid\r\n1\r\n", string.Empty).Request with { Headers = Multipart }, 400, "last boundary"),
    ];

    private static FaultyFile Csv(string body, string reason) => Of($"csv&label={Label}", body, reason);

    private static FaultyFile Of(string format, string body, string reason) =>
        new(new HttpRequest("POST", $"/import?format={format}", body), 422, reason);
}
