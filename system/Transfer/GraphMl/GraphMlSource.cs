// GraphML has neither labels nor types of edges. As other graph databases write them, they are the attributes "labels" (":Person:Poet") and
// "label", or data of these names.

using System.Xml;
using System.Xml.Linq;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Cells;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.GraphMl;

/// <summary>Reads GraphML without nested graphs and hyperedges.</summary>
internal sealed class GraphMlSource(ImportFile file) : ImportSource(file)
{
    private const string NodeName = "node";
    private const string EdgeName = "edge";

    // Entities could make a small file a huge one, or name other files.
    private static readonly XmlReaderSettings Settings = new()
    {
        DtdProcessing = DtdProcessing.Ignore, XmlResolver = null, IgnoreComments = true, IgnoreProcessingInstructions = true,
    };

    private readonly Dictionary<string, GraphMlKey> _keys = [];

    /// <inheritdoc/>
    protected override IEnumerable<SourceNode?> ReadNodes() => Read(NodeName, ReadNode);

    /// <inheritdoc/>
    protected override IEnumerable<SourceEdge?> ReadEdges() => Read(EdgeName, ReadEdge);

    private static string Required(XElement element, string attribute) =>
        (string?)element.Attribute(attribute) ?? throw new FormatException($"the {element.Name.LocalName} has no {attribute}");

    private IEnumerable<T?> Read<T>(string wanted, Func<XElement, long, T> read)
        where T : struct
    {
        _keys.Clear();
        using Stream stream = File.Open();
        using XmlReader reader = Xml(() => XmlReader.Create(stream, Settings));
        IXmlLineInfo position = (IXmlLineInfo)reader;
        bool hasGraph = false;
        while (Next(reader))
        {
            // Elements that are read as a whole leave the reader behind their end, perhaps on the next one.
            while (reader.NodeType == XmlNodeType.Element && reader.LocalName is "key" or "graph" or "hyperedge" or NodeName or EdgeName)
            {
                long line = position.LineNumber;
                if (reader.LocalName == "graph")
                {
                    hasGraph = true;
                    break;
                }

                XElement element = Whole(reader);
                if (element.Name.LocalName == "key")
                {
                    Checked(line, () => _keys.TryAdd(Required(element, "id"), GraphMlKey.Read(element)));
                }
                else if (element.Name.LocalName == "hyperedge" || element.Elements().Any(static child => child.Name.LocalName == "graph"))
                {
                    throw new ImportException(File.Name, line, "nested graphs and hyperedges cannot be imported");
                }
                else
                {
                    yield return element.Name.LocalName == wanted ? Checked(line, () => read(element, line)) : null;
                }
            }
        }

        if (!hasGraph)
        {
            throw new ImportException(File.Name, 1, "the file has no graph: it is not GraphML");
        }
    }

    private SourceNode ReadNode(XElement element, long line)
    {
        string? labels = (string?)element.Attribute("labels");
        PropertyMap properties = ReadData(element, static key => key.IsForNodes, "labels", ref labels);
        return new SourceNode(
            Required(element, "id"), LabelSet.Of(labels is null ? [] : LabelCell.Read(labels, ':')), properties, line);
    }

    private SourceEdge ReadEdge(XElement element, long line)
    {
        string? type = (string?)element.Attribute("label");
        PropertyMap properties = ReadData(element, static key => key.IsForEdges, "label", ref type);
        return new SourceEdge(
            Required(element, "source"), Required(element, "target"),
            GraphLimits.CheckedName(string.IsNullOrEmpty(type) ? File.Tag ?? DefaultType : type, "type"), properties, line);
    }

    /// <summary>Reads the properties; the one with a special name is none.</summary>
    private PropertyMap ReadData(XElement element, Func<GraphMlKey, bool> isFor, string special, ref string? value)
    {
        Dictionary<string, PropertyValue> properties = [];
        string? specialDefault = null;
        foreach (GraphMlKey key in _keys.Values.Where(key => key.Default is not null && isFor(key)))
        {
            if (IsSpecial(key))
            {
                specialDefault = key.Default;
            }
            else
            {
                properties[key.Name] = CellValue.Read(key.Name, key.Kind, key.Default!);
            }
        }

        foreach (XElement data in element.Elements().Where(static child => child.Name.LocalName == "data"))
        {
            string id = Required(data, "key");
            GraphMlKey key = _keys.GetValueOrDefault(id) ?? throw new FormatException($"there is no key '{id}'");
            if (data.HasElements)
            {
                // Drawings of editors.
                continue;
            }

            if (IsSpecial(key))
            {
                value ??= data.Value;
            }
            else
            {
                properties[key.Name] = CellValue.Read(key.Name, key.Kind, data.Value);
            }
        }

        value ??= specialDefault;
        return PropertyMap.Of([.. properties.Select(static property => (property.Key, property.Value))]);

        bool IsSpecial(GraphMlKey key) => key.Name == special && key.Kind != CellKind.Json;
    }

    private bool Next(XmlReader reader) => Xml(reader.Read);

    private XElement Whole(XmlReader reader) => Xml(() => (XElement)XNode.ReadFrom(reader));

    private T Xml<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (XmlException exception)
        {
            throw new ImportException(File.Name, Math.Max(1, exception.LineNumber), exception.Message.TrimEnd('.'), exception);
        }
    }
}
