using System.Text;
using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>The properties by which an import finds its nodes in the graph, see docs/database/import-export.md.</summary>
internal sealed class ImportKeys
{
    private const string AnyLabel = "*";

    private readonly (string? Label, string Property)[] _keys;

    private ImportKeys(string text)
    {
        Text = text;
        _keys = [.. text.Split(',').Select(static key => key.Split('=', 2, StringSplitOptions.TrimEntries)).Select(static parts => (
            parts.Length == 2 ? GraphLimits.CheckedName(parts[0], "label of the key") : null, GraphLimits.CheckedName(parts[^1], "key")))];
        if (_keys.DistinctBy(static key => key.Label is AnyLabel ? null : key.Label).Count() < _keys.Length)
        {
            throw new ArgumentException($"the key '{text}' has two properties for the same nodes: write PROPERTY, or LABEL=PROPERTY");
        }
    }

    /// <summary>The keys as the user gave them.</summary>
    public string Text { get; }

    /// <summary>Whether the end of an edge becomes a node if none has its key.</summary>
    public bool CreatesEnds { get; private init; }

    public EdgeRule Edges { get; private init; }

    public IEnumerable<IndexDefinition> Indexes => _keys.Select(static key => new IndexDefinition(ElementKind.Node, key.Property));

    /// <summary>Parses a list such as <c>id</c> or <c>Person=email,Book=isbn</c>; returns null if there is none.</summary>
    /// <exception cref="ArgumentException">The list is invalid, or an option needs one.</exception>
    public static ImportKeys? Parse(string? text, bool createsEnds = false, EdgeRule edges = EdgeRule.Match) =>
        text is not null ? new ImportKeys(text) { CreatesEnds = createsEnds, Edges = edges }
        : createsEnds || edges != EdgeRule.Match ? throw new ArgumentException("the options create-ends and edges need a key")
        : null;

    /// <summary>Whether the user has written this label into the key.</summary>
    public bool Names(string? label) => Array.Exists(_keys, key => key.Label == label);

    /// <summary>Returns the key of a node in a file. Equal values identify different nodes under different labels.</summary>
    /// <exception cref="ImportException">The node has no valid key.</exception>
    public NodeKey KeyOf(ImportFile file, SourceNode node)
    {
        ImportException Refusal(string reason) => new(file.Name, node.Line, reason);
        (string? label, string property) = KeysFor(node.Labels) is [var first, ..] ? first
            : throw Refusal($"the key '{Text}' names no property for a node with the labels '{node.Labels}'");
        label ??= file.Tag is { } tag && node.Labels.Contains(tag) ? tag
            : node.Labels.Count <= 1 ? node.Labels.AsSpan() is [var only] ? only : null
            : throw Refusal($"the node has several labels: write the key as {node.Labels[0]}={property}, or as *={property} for any label");
        string text = !node.Properties.TryGet(property, out PropertyValue value) ? string.Empty : value.Kind switch
        {
            PropertyKind.Text => value.AsText(),
            PropertyKind.Int64 => NodeKey.TextOf(value.AsInt64()),
            _ => throw Refusal($"the key '{property}' is neither a text nor an integer; in CSV, name its column {property}:string"),
        };
        return string.IsNullOrWhiteSpace(text)
            ? throw Refusal($"the node has no value for the key '{property}'; its other properties are: "
                + string.Join(", ", node.Properties.Without(property).Select(static one => one.Key)))
            : Checked(new NodeKey(label is AnyLabel ? null : label, property, text), file, node.Line);
    }

    /// <summary>Returns the keys by which the end of an edge may name its node. Its id space, if it has one, is the label.</summary>
    /// <exception cref="ImportException">There is no key for the label, or the end is no valid key.</exception>
    public NodeKey[] KeysOf(ImportFile file, string end, long line)
    {
        (string? space, string text) = end.Split(SourceIds.Separator, 2) is [var name, var id] ? (name, id) : (null, end);
        (string? Label, string Property)[] keys = space is null ? _keys
            : Array.FindAll(_keys, key => key.Label == space) is { Length: > 0 } own ? own
            : Array.FindAll(_keys, static key => key.Label is null or AnyLabel);
        string? problem = keys.Length == 0 ? $"the key '{Text}' names no property for the label {space}"
            : CreatesEnds && keys.Length > 1 ? "a new end needs a label: name it in the columns :START_ID(LABEL) and :END_ID(LABEL)"
            : null;
        return problem is not null ? throw new ImportException(file.Name, line, problem)
            : [.. keys.Select(key => Checked(new(key.Label is AnyLabel ? null : key.Label ?? space, key.Property, text), file, line))];
    }

    /// <summary>A stray space is invisible in a spreadsheet, and would make the key of a second node.</summary>
    private static NodeKey Checked(NodeKey key, ImportFile file, long line) =>
        key.Text.AsSpan().Trim().Length < key.Text.Length
            ? throw new ImportException(file.Name, line, $"the key '{key.Text}' begins or ends with a space: remove it")
        : Encoding.UTF8.GetByteCount(key.Text) > GraphLimits.IndexedValueBytesMax
            || Encoding.UTF8.GetByteCount(key.Label ?? string.Empty) > GraphLimits.NameBytesMax
            ? throw new ImportException(file.Name, line, "the key has more than 4 KiB, or its label more than 256 bytes")
        : key;

    private (string? Label, string Property)[] KeysFor(LabelSet labels) => labels.Count == 0 && _keys.Length == 1 ? _keys :
    [
        .. _keys.Where(key => key.Label is { } label && labels.Contains(label)),
        .. _keys.Where(static key => key.Label is null or AnyLabel),
    ];
}
