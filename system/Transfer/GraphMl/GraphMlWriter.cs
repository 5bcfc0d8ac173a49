using System.IO.Hashing;
using System.Runtime.InteropServices;
using System.Text;
using System.Xml;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Cells;
using SimGraph.Transfer.Exporting;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.GraphMl;

/// <summary>
/// Writes GraphML. Labels and types are attributes, which APOC reads, and also data, which TinkerPop and general readers read. Values for
/// which GraphML has no type, and texts that XML cannot hold, are JSON, and their keys are marked.
/// </summary>
internal sealed class GraphMlWriter(Stream target) : GraphFileWriter
{
    private const string Space = "http://graphml.graphdrawing.org/xmlns";

    private readonly XmlWriter _writer = XmlWriter.Create(
        target,
        new XmlWriterSettings
        {
            Encoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false), NewLineHandling = NewLineHandling.Entitize,
            CloseOutput = false,
        });

    private readonly OrderedDictionary<(ElementKind Target, string Key, CellKind Kind), string> _keys = [];
    private bool _hasDirectedEdges;
    private bool _isUndirected;

    /// <summary>The hashes of the edges, added or subtracted by direction. Zero if each edge has an equal one in reverse.</summary>
    private Int128 _unpaired;

    /// <summary>Whether two opposite edges are written as one undirected edge, from which an import makes both again.</summary>
    private bool HasPairs => _isUndirected && _unpaired == 0;

    public override void Survey(GraphNode node) => Survey(ElementKind.Node, node.Properties);

    public override void Survey(GraphEdge edge)
    {
        _hasDirectedEdges |= !edge.Properties.TryGet(UndirectedEdges.Key, out PropertyValue directed)
            || directed != PropertyValue.From(false);
        _unpaired += _hasDirectedEdges ? 0 : (Int128)edge.From.CompareTo(edge.To) * HashWithoutDirection(edge);
        Survey(ElementKind.Edge, edge.Properties);
    }

    public override void Begin(GraphContent content)
    {
        // networkx refuses a graph with both kinds of edges, so in such a graph the direction remains an ordinary property.
        _isUndirected = content.Edges > 0 && !_hasDirectedEdges;
        _writer.WriteStartElement("graphml", Space);
        _writer.WriteAttributeString("xmlns", "simgraph", null, GraphMlKey.ExportSpace);
        if (HasPairs)
        {
            _writer.WriteAttributeString("xmlns", "pairs", null, GraphMlKey.PairsSpace);
        }

        WriteLabelKey(ElementKind.Node);
        WriteLabelKey(ElementKind.Edge);
        foreach (((ElementKind target, string key, CellKind kind), string id) in _keys)
        {
            if (!IsImplicit(target, key))
            {
                WriteKey(id, target, key, kind);
            }
        }

        StartLine("graph");
        _writer.WriteAttributeString("edgedefault", _isUndirected ? "undirected" : "directed");
    }

    public override void Write(GraphNode node)
    {
        StartLine("node");
        _writer.WriteAttributeString("id", node.Id.ToString());
        if (node.Labels.Count > 0)
        {
            _writer.WriteAttributeString(GraphMlLabels.ApocName(ElementKind.Node), GraphMlLabels.ForApoc(node.Labels));
            WriteData(GraphMlLabels.TinkerPopName(ElementKind.Node), GraphMlLabels.ForTinkerPop(node.Labels));
        }

        Write(ElementKind.Node, node.Properties);
    }

    public override void Write(GraphEdge edge)
    {
        if (HasPairs && edge.From > edge.To)
        {
            return;
        }

        StartLine("edge");
        _writer.WriteAttributeString("id", edge.Id.ToString());
        _writer.WriteAttributeString("source", edge.From.ToString());
        _writer.WriteAttributeString("target", edge.To.ToString());
        _writer.WriteAttributeString(GraphMlLabels.ApocName(ElementKind.Edge), edge.Type);
        WriteData(GraphMlLabels.TinkerPopName(ElementKind.Edge), edge.Type);
        Write(ElementKind.Edge, edge.Properties);
    }

    public override void End()
    {
        _writer.WriteEndElement();
        _writer.WriteEndElement();
        _writer.Dispose();
    }

    private static long HashWithoutDirection(GraphEdge edge) => edge.Properties.Aggregate(
        Hash(edge.Type, (long)Math.Min(edge.From.Value, edge.To.Value), (long)Math.Max(edge.From.Value, edge.To.Value)),
        static (hash, one) => Hash(one.Key, hash, (long)one.Value.Kind, one.Value.Bits, (long)XxHash3.HashToUInt64(one.Value.Payload)));

    private static long Hash(string name, params ReadOnlySpan<long> numbers) =>
        (long)XxHash3.HashToUInt64(MemoryMarshal.AsBytes(numbers), (long)XxHash3.HashToUInt64(MemoryMarshal.AsBytes(name.AsSpan())));

    private static CellKind KindOf(PropertyValue value) => value.Kind switch
    {
        PropertyKind.Text when value.AsText().All(static one => XmlConvert.IsXmlChar(one) || char.IsSurrogate(one)) => CellKind.Text,
        PropertyKind.Int64 => CellKind.Integer,
        PropertyKind.Boolean => CellKind.Boolean,

        // The text NaN stands for one bit pattern only.
        PropertyKind.Float64 when !double.IsNaN(value.AsFloat64())
            || BitConverter.DoubleToInt64Bits(value.AsFloat64()) == BitConverter.DoubleToInt64Bits(double.NaN) => CellKind.Number,
        _ => CellKind.Json,
    };

    private bool IsImplicit(ElementKind target, string key) =>
        _isUndirected && target == ElementKind.Edge && key == UndirectedEdges.Key;

    private void Survey(ElementKind target, PropertyMap properties)
    {
        foreach (KeyValuePair<string, PropertyValue> property in properties)
        {
            if (_keys.TryAdd((target, property.Key, KindOf(property.Value)), $"d{_keys.Count}"))
            {
                ReserveColumn(property.Key);
            }
        }
    }

    /// <summary>TinkerPop finds this key by its id. networkx uses its name, which must differ from those of properties.</summary>
    private void WriteLabelKey(ElementKind target)
    {
        string id = GraphMlLabels.TinkerPopName(target);
        string name = id;
        while (_keys.Keys.Any(key => key.Target == target && key.Key == name))
        {
            name = $"_{name}";
        }

        WriteKey(id, target, name, CellKind.Text);
    }

    private void WriteKey(string id, ElementKind target, string name, CellKind kind)
    {
        StartLine("key");
        _writer.WriteAttributeString("id", id);
        _writer.WriteAttributeString("for", target == ElementKind.Node ? "node" : "edge");
        _writer.WriteAttributeString("attr.name", name);
        _writer.WriteAttributeString("attr.type", kind == CellKind.Json ? "string" : CellKinds.NameOf(kind));
        if (kind == CellKind.Json)
        {
            _writer.WriteAttributeString(GraphMlKey.JsonMark, GraphMlKey.ExportSpace, "true");
        }

        _writer.WriteEndElement();
    }

    private void Write(ElementKind target, PropertyMap properties)
    {
        foreach ((string key, PropertyValue value) in properties)
        {
            if (!IsImplicit(target, key))
            {
                CellKind kind = KindOf(value);
                WriteData(_keys[(target, key, kind)], CellValue.Write(kind, value));
            }
        }

        _writer.WriteEndElement();
    }

    private void WriteData(string key, string text)
    {
        _writer.WriteStartElement("data", Space);
        _writer.WriteAttributeString("key", key);
        _writer.WriteString(text);
        _writer.WriteEndElement();
    }

    private void StartLine(string element)
    {
        // One element per line, so that line numbers in error messages are useful.
        _writer.WriteWhitespace("\n");
        _writer.WriteStartElement(element, Space);
    }
}
