// GraphML has no node labels or edge types. APOC writes them as the attributes "labels" (":Person:Poet") and "label", and as data with the
// same names. TinkerPop writes them as the data "labelV" ("Person::Poet") and "labelE".

using SimGraph.Storage.Graph;
using SimGraph.Transfer.Cells;

namespace SimGraph.Transfer.GraphMl;

/// <summary>The conventions of other graph databases for labels and types.</summary>
internal static class GraphMlLabels
{
    private const string TinkerPopSeparator = "::";

    /// <summary>APOC's name for the labels of a node or the type of an edge.</summary>
    public static string ApocName(ElementKind kind) => kind == ElementKind.Node ? "labels" : "label";

    /// <summary>TinkerPop's name for the labels of a node or the type of an edge.</summary>
    public static string TinkerPopName(ElementKind kind) => kind == ElementKind.Node ? "labelV" : "labelE";

    /// <summary>Parses labels according to the named convention.</summary>
    public static string[] Read(string name, string text) => name == ApocName(ElementKind.Node)
        ? LabelCell.Read(text, ':')
        : text.Split(TinkerPopSeparator, StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Writes labels for APOC, or as a JSON array if that form would lose something.</summary>
    public static string ForApoc(LabelSet labels) => LabelCell.Write(labels, ':') is var text && text.StartsWith('[') ? text : $":{text}";

    /// <summary>Writes labels for TinkerPop, or as a JSON array if XML cannot hold them.</summary>
    public static string ForTinkerPop(LabelSet labels) =>
        labels.All(LabelCell.IsPlain) ? string.Join(TinkerPopSeparator, labels) : ForApoc(labels);
}
