using System.Xml.Linq;
using SimGraph.Transfer.Cells;

namespace SimGraph.Transfer.GraphMl;

/// <summary>A property that a GraphML file declares.</summary>
/// <param name="Name">The property.</param>
/// <param name="Kind">How its values are written.</param>
/// <param name="IsForNodes">Whether nodes may have it.</param>
/// <param name="IsForEdges">Whether edges may have it.</param>
/// <param name="Default">The value of elements that have none; null for none.</param>
internal sealed record GraphMlKey(string Name, CellKind Kind, bool IsForNodes, bool IsForEdges, string? Default)
{
    /// <summary>Attribute of keys whose values are JSON; only exports of SimGraph have it.</summary>
    public static readonly XName JsonMark = XNamespace.Get("urn:simgraph:graphml") + "json";

    /// <summary>Reads the element that declares it.</summary>
    /// <exception cref="FormatException">It is incomplete, or of an unknown type.</exception>
    public static GraphMlKey Read(XElement element)
    {
        string name = (string?)element.Attribute("attr.name") ?? (string?)element.Attribute("id")
            ?? throw new FormatException("a key has neither a name nor an id");
        string target = (string?)element.Attribute("for") ?? "all";
        string type = (string?)element.Attribute("attr.type") ?? "string";
        return new GraphMlKey(
            name,
            element.Attribute(JsonMark) is null ? CellKinds.Of(name, type) : CellKind.Json,
            target is "node" or "all",
            target is "edge" or "all",
            element.Elements().FirstOrDefault(static child => child.Name.LocalName == "default" && !child.HasElements)?.Value);
    }
}
