using System.Xml;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Cells;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.GraphMl;

/// <summary>One pass through a GraphML file, for its nodes or for its edges. Invalid content causes a FormatException.</summary>
internal sealed class GraphMlReader
{
    private const string Nested = "nested graphs and hyperedges cannot be imported";
    private const string Drawings = "yEd drawings, except the captions of nodes and edges";

    private readonly XmlCursor _xml;
    private readonly Action<string> _ignore;
    private readonly Action<string> _ignoreOnce;
    private readonly GraphMlKeys _keys;
    private readonly string _rootSpace;
    private readonly bool _isExport;

    /// <summary>Whether an undirected edge stands for two. In an export it may stand for one.</summary>
    private readonly bool _hasPairs;
    private bool _isInGraph;
    private bool _isDirected = true;

    /// <param name="xml">A cursor positioned at the root element.</param>
    /// <param name="kind">The kind of elements to read.</param>
    /// <param name="ignore">Counts a part that is not imported. The pass for nodes counts the parts outside of nodes and edges.</param>
    public GraphMlReader(XmlCursor xml, ElementKind kind, Action<string> ignore)
    {
        (_xml, _ignore) = (xml, ignore);
        _ignoreOnce = kind == ElementKind.Node ? ignore : static _ => { };
        _rootSpace = xml.Node.NamespaceURI;
        _isExport = xml.Attributes().Any(static attribute => attribute.Value == GraphMlKey.ExportSpace);
        _hasPairs = !_isExport || xml.Attributes().Any(static attribute => attribute.Value == GraphMlKey.PairsSpace);
        _keys = new GraphMlKeys(kind, _isExport, ignore);
    }

    /// <summary>Whether a graph has been found.</summary>
    public bool HasGraph { get; private set; }

    /// <summary>The memory of the keys that have been read.</summary>
    public long KeyBytes => _keys.Bytes;

    /// <summary>The name of the current element, or null if it belongs to an extension of GraphML.</summary>
    private string? Name => _xml.Node.NamespaceURI is var space
        && (space == _rootSpace || space.Length == 0 || space.StartsWith("http://graphml.graphdrawing.org/", StringComparison.Ordinal))
        ? _xml.Node.LocalName
        : null;

    /// <summary>
    /// Returns true if the current XML node starts an element of the wanted kind; otherwise handles it and returns false.
    /// </summary>
    public bool Visit()
    {
        if (_xml.Node.NodeType != XmlNodeType.Element)
        {
            _isInGraph &= !(_xml.Node.NodeType == XmlNodeType.EndElement && Name == "graph");
            IgnoreText(_ignoreOnce);
            return false;
        }

        switch (Name)
        {
            case "node" or "edge" when (Name == "node") == (_keys.Kind == ElementKind.Node):
                return true;
            case "node" or "edge":
                _xml.Skip();
                break;
            case "graphml":
                IgnoreAttributes(_ignoreOnce);
                break;
            case "graph":
                BeginGraph();
                break;
            case "key":
                ReadKey();
                break;
            case "hyperedge":
                throw new FormatException(Nested);
            case "data":
                _ignoreOnce($"data '{_keys.Find(Required("key")).Name}' of the graph or the file");
                _xml.Skip();
                break;
            case "desc" or null:
                IgnoreElement(_ignoreOnce);
                break;
            default:
                // An unknown element may enclose the graph, or its nodes.
                _ignoreOnce($"<{_xml.Node.Name}> elements");
                break;
        }

        return false;
    }

    /// <summary>Reads the current element as a node.</summary>
    public SourceNode ReadNode()
    {
        (long line, string id) = (_xml.Line, Required("id"));
        IgnoreAttributes(_ignore, "id", "labels");
        GraphMlElement element = ReadElement();
        return new SourceNode(id, element.TakeLabels(), element.TakeProperties(_xml.Position), line);
    }

    /// <summary>Reads the current element as an edge.</summary>
    public SourceEdge ReadEdge(string defaultType)
    {
        (long line, string from, string to) = (_xml.Line, Required("source"), Required("target"));
        bool isDirected = IsDirected("directed") ?? _isDirected;
        IgnoreAttributes(_ignore, "id", "label", "source", "target", "directed");
        GraphMlElement element = ReadElement();
        if (!isDirected)
        {
            element.AddImplicit(UndirectedEdges.Key, PropertyValue.From(false));
        }

        string type = GraphLimits.CheckedName(element.TakeType() ?? defaultType, "type");
        return new SourceEdge(from, to, type, element.TakeProperties(_xml.Position), line, IsUndirected: !isDirected && _hasPairs);
    }

    private GraphMlElement ReadElement()
    {
        GraphMlElement element = new(_keys, _xml.Node.GetAttribute(GraphMlLabels.ApocName(_keys.Kind)), _ignore);

        // The numbers in an export are the ids that the database assigned, and an import assigns new ones.
        if (_xml.Node.GetAttribute("id") is { } id && !(_isExport && id.All(char.IsAsciiDigit)))
        {
            element.AddImplicit("id", CellValue.Read("id", CellKind.Text, id));
        }

        foreach (XmlNodeType type in _xml.Content())
        {
            if (type != XmlNodeType.Element)
            {
                IgnoreText(_ignore);
            }
            else if (Name is "data" or "desc")
            {
                ReadData(element);
            }
            else if (Name is "graph" or "hyperedge" or "node" or "edge")
            {
                throw new FormatException(Nested);
            }
            else
            {
                IgnoreElement(_ignore);
            }
        }

        return element;
    }

    private void ReadData(GraphMlElement element)
    {
        GraphMlKey? key = Name == "data" ? _keys.Find(Required("key")) : null;
        IgnoreAttributes(_ignore, "key");
        GraphMlContent content = GraphMlContent.Read(_xml);
        if (content.IsDrawing)
        {
            _ignore(Drawings);
        }

        if (key is not null && !content.IsDrawing)
        {
            element.AddData(key, content.Text);
        }
        else if (content.Text.Length > 0)
        {
            string name = key is null ? "desc" : "label";
            element.AddImplicit(name, CellValue.Read(name, CellKind.Text, content.Text));
        }
    }

    private void BeginGraph()
    {
        if (_isInGraph)
        {
            throw new FormatException(Nested);
        }

        if (HasGraph)
        {
            _ignoreOnce("boundaries between graphs (all graphs of the file are merged)");
        }

        (HasGraph, _isInGraph, _isDirected) = (true, !_xml.Node.IsEmptyElement, IsDirected("edgedefault") ?? true);
        IgnoreAttributes(_ignoreOnce, "edgedefault");
    }

    private void ReadKey()
    {
        XmlReader node = _xml.Node;
        string id = Required("id");
        string name = node.GetAttribute("attr.name") ?? id;
        string target = node.GetAttribute("for") ?? "all";
        string? list = node.GetAttribute("attr.list");
        string type = list ?? node.GetAttribute("attr.type") ?? "string";
        CellKind? kind = node.GetAttribute(GraphMlKey.JsonMark, GraphMlKey.ExportSpace) is null ? GraphMlKey.KindOf(type) : CellKind.Json;
        if (kind is null)
        {
            _ignoreOnce($"unknown types '{type}' of keys (their values are imported as texts)");
        }

        IgnoreAttributes(_ignoreOnce, "id", "for", "attr.name", "attr.type", "attr.list");
        string? value = ReadDefault();
        if (value is not null && target is not ("node" or "edge" or "all"))
        {
            _ignoreOnce($"defaults of keys for '{target}'");
        }

        _keys.Declare(target, new GraphMlKey(id, name, kind ?? CellKind.Text, IsList: list is not null, value));
    }

    private string? ReadDefault()
    {
        string? value = null;
        foreach (XmlNodeType type in _xml.Content())
        {
            if (type != XmlNodeType.Element)
            {
                IgnoreText(_ignoreOnce);
            }
            else if (Name == "default" && value is null)
            {
                IgnoreAttributes(_ignoreOnce);
                GraphMlContent content = GraphMlContent.Read(_xml);
                value = content.IsDrawing ? null : content.Text;
                if (content.IsDrawing)
                {
                    _ignoreOnce(Drawings);
                }
            }
            else
            {
                IgnoreElement(_ignoreOnce);
            }
        }

        return value;
    }

    private bool? IsDirected(string attribute) => _xml.Node.GetAttribute(attribute)?.Trim().ToUpperInvariant() switch
    {
        null or "" => null,
        "DIRECTED" or "TRUE" or "1" => true,
        "UNDIRECTED" or "FALSE" or "0" => false,
        _ => throw new FormatException($"{attribute}='{_xml.Node.GetAttribute(attribute)}' means neither directed nor undirected"),
    };

    private string Required(string attribute) =>
        _xml.Node.GetAttribute(attribute) ?? throw new FormatException($"the {_xml.Node.LocalName} has no {attribute}");

    private void IgnoreText(Action<string> ignore)
    {
        if (_xml.SkipText())
        {
            ignore("texts outside of <data>");
        }
    }

    private void IgnoreElement(Action<string> ignore)
    {
        ignore($"<{_xml.Node.Name}> elements");
        _xml.Skip();
    }

    /// <summary>Counts the attributes that are not known. Namespaces, schema locations and xml:space are syntax, not content.</summary>
    private void IgnoreAttributes(Action<string> ignore, params ReadOnlySpan<string> known)
    {
        string element = _xml.Node.LocalName;
        foreach (XmlReader attribute in _xml.Attributes())
        {
            if (!known.Contains(attribute.Name) && attribute.Name != "xml:space" && attribute.NamespaceURI
                is not ("http://www.w3.org/2000/xmlns/" or "http://www.w3.org/2001/XMLSchema-instance" or GraphMlKey.ExportSpace))
            {
                ignore($"attributes '{attribute.Name}' of <{element}>");
            }
        }
    }
}
