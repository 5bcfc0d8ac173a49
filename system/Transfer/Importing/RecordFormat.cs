// An import keeps its state in a node, because every release applies those commands alike. A client may use any label, type and key, so a
// record is recognized by its whole shape, and everything else is the client's. See docs/database/archive-formats.md.

using System.Text.RegularExpressions;
using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>The names in the record of an import, and what tells records and their markers from other elements.</summary>
internal static partial class RecordFormat
{
    public const string Label = "simgraph-import";
    public const string HashKey = "import";
    public const string DoneKey = "done";
    public const string VersionKey = "import-reader";
    public const string SelfKey = "import-node";
    public const string ElementsKey = "import-elements";
    public const string BatchesKey = "import-batches";
    public const string DiscardedKey = "import-discarded";
    public const int Lanes = 8;

    /// <summary>The position of the operation that creates a marker in its command.</summary>
    private const int MarkerOrdinal = 1;

    /// <summary>The key of a lane's counter.</summary>
    public static string CounterOf(int lane) => $"lane-{lane}";

    /// <summary>The type of a lane's markers. Earlier releases look for another one, and so cannot continue the import.</summary>
    public static string MarkerOf(int lane) => $"batch-{lane}";

    /// <summary>Whether a record can have this id. A node from a file never has such an id.</summary>
    public static bool MayBeRecord(ElementId node) => node == ElementId.Of(node.LogIndex, 0);

    /// <summary>Whether a marker can have this id.</summary>
    public static bool MayBeMarker(ElementId edge) => edge == ElementId.Of(edge.LogIndex, MarkerOrdinal);

    public static bool IsRecord(GraphNode node) => MayBeRecord(node.Id) && node.Labels.Contains(Label)
        && node.Properties.TryGet(HashKey, out PropertyValue hash) && hash.Kind == PropertyKind.Text && Hash().IsMatch(hash.AsText())
        && (node.Properties.TryGet(SelfKey, out PropertyValue self)
            ? self == ValueOf(node.Id)
            : node.Labels.Count == 1 && node.Properties.All(static property => HasKey(property.Key)));

    /// <summary>Whether an edge of a record is a marker.</summary>
    public static bool IsMarker(ElementId record, Neighbour edge) =>
        edge.Node == record && MayBeMarker(edge.Edge) && IsMarkerType(edge.Type);

    /// <summary>Whether an edge is a marker, provided that it begins at a record.</summary>
    public static bool IsMarker(GraphEdge edge) => IsMarker(edge.From, new Neighbour(edge.Id, edge.Type, edge.To));

    public static bool IsMarkerType(string type) => MarkerType().IsMatch(type);

    /// <summary>Whether records of any version can have a property with this key.</summary>
    public static bool HasKey(string key) =>
        key is HashKey or DoneKey or VersionKey or SelfKey or ElementsKey or BatchesKey or DiscardedKey or "import-name" or "import-sample"
            or ['l', 'a', 'n', 'e', '-', >= '0' and <= '7'];

    /// <summary>The value of <see cref="SelfKey"/>, which tells a record from its copies.</summary>
    public static PropertyValue ValueOf(ElementId record) => PropertyValue.From(record.ToString());

    [GeneratedRegex(@"^[0-9a-f]{32}\z")]
    private static partial Regex Hash();

    [GeneratedRegex(@"^((lane|batch)-[0-7]|done)\z", RegexOptions.ExplicitCapture)]
    private static partial Regex MarkerType();
}
