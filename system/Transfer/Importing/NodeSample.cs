// A corrected file has another hash, and may have another name, so it is recognized by its nodes. The record of an import holds hashes of a
// sample of them: of the first node, and the smallest of the others, which are spread evenly over the files. A later import looks for these
// among all of its nodes (SampleSearch).

using System.Globalization;
using System.IO.Hashing;
using System.Runtime.InteropServices;
using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Collects the hashes by which a later import recognizes the nodes of this one.</summary>
internal sealed class NodeSample
{
    private const int TraitMask = 7;
    private const int PerTrait = 48;

    private readonly SortedSet<long>[] _smallest = [.. Enumerable.Range(0, TraitMask + 1).Select(static _ => new SortedSet<long>())];
    private readonly HashSet<long> _commonTexts = [];
    private long[]? _first;

    /// <summary>Returns a hash for each <see cref="NodeTrait"/> that the node has.</summary>
    public static List<long> HashesOf(SourceNode node)
    {
        List<long> hashes = new(node.Properties.Count + TraitMask);
        long labels = 0;
        foreach (string label in node.Labels.AsSpan())
        {
            labels = Combine(labels, HashOf(label));
        }

        (long keys, long content, long values, int numbers) = (0, 0, 0, 0);
        string? fileId = FileIdOf(node);
        string? storedId = null;
        for (int i = 0; i < node.Properties.Count; i++)
        {
            (string key, PropertyValue value) = node.Properties[i];
            double? number = NumberOf(value);
            long shown = number is { } plain ? Combine(BitConverter.DoubleToInt64Bits(plain)) : HashOf(value);
            bool isId = key.EndsWith("id", StringComparison.OrdinalIgnoreCase);
            keys = Combine(keys, HashOf(key));
            content = Combine(content, HashOf(value));
            values = unchecked(values + shown);
            numbers += number is null ? 0 : 1;
            storedId ??= isId && TextOf(value) is { } text && (key.Length == 2 || text == fileId) ? text : null;
            if (number is null ? value.Kind == PropertyKind.Text : isId && node.Labels.Count > 0)
            {
                hashes.Add(Hash(NodeTrait.Text, labels, shown));
            }
        }

        hashes.Add(Hash(NodeTrait.Hint, labels, HashOf(fileId)));
        if (node.Properties.Count > 0)
        {
            hashes.Add(Hash(NodeTrait.Content, labels, keys, content));
            hashes.Add(Hash(node.Properties.Count == 1 && numbers == 1 ? NodeTrait.Hint : NodeTrait.KeysAndValues, keys, values));
            hashes.Add(Hash(NodeTrait.LabelsAndValues, labels, values));
        }
        else if (fileId is not null)
        {
            hashes.Add(Hash(NodeTrait.LabelsAndValues, labels, HashOf(fileId)));
        }

        if (storedId is not null)
        {
            hashes.Add(Hash(NodeTrait.StoredId, node.Labels.Count > 0 ? labels : keys, HashOf(storedId)));
            hashes.Add(Hash(NodeTrait.End, HashOf(storedId)));
        }

        return hashes;
    }

    /// <summary>Returns the hashes that show for certain that a node of a file is one of the graph.</summary>
    public static IEnumerable<long> IdentitiesOf(SourceNode node)
    {
        string? fileId = FileIdOf(node);
        return IdentitiesOf(node.Labels, node.Properties, (key, text) => key.Length == 2 || text == fileId);
    }

    /// <summary>The graph does not tell which key was the id in the file, so each possible one counts.</summary>
    public static IEnumerable<long> IdentitiesOf(GraphNode node) => IdentitiesOf(node.Labels, node.Properties, static (_, _) => true);

    public static NodeTrait TraitOf(long hash) => (NodeTrait)(hash & TraitMask);

    public static long HashOf(string? text) => (long)XxHash3.HashToUInt64(MemoryMarshal.AsBytes(text.AsSpan()));

    public static long HashOf(PropertyValue value) => (long)XxHash3.HashToUInt64(value.Payload, Combine((long)value.Kind, value.Bits));

    public static long Combine(params ReadOnlySpan<long> parts) => (long)XxHash3.HashToUInt64(MemoryMarshal.AsBytes(parts));

    public void Add(SourceNode node)
    {
        List<long> hashes = HashesOf(node);
        _first ??= [.. hashes.Where(static hash => TraitOf(hash) != NodeTrait.Text)];
        foreach (long hash in hashes)
        {
            SortedSet<long> smallest = _smallest[(int)TraitOf(hash)];
            if ((smallest.Count < PerTrait || hash <= smallest.Max) && !smallest.Add(hash) && TraitOf(hash) == NodeTrait.Text)
            {
                _commonTexts.Add(hash);
            }

            if (smallest.Count > PerTrait)
            {
                _commonTexts.Remove(smallest.Max);
                smallest.Remove(smallest.Max);
            }
        }
    }

    public long[] ToArray() =>
    [
        .. _smallest.SelectMany(static hashes => hashes).Union(_first ?? [])
            .Select(hash => _commonTexts.Contains(hash) ? Hash(NodeTrait.CommonText, hash) : hash),
    ];

    private static string? FileIdOf(SourceNode node) => node.Id?[(node.Id.IndexOf(SourceIds.Separator, StringComparison.Ordinal) + 1)..];

    private static List<long> IdentitiesOf(LabelSet labelSet, PropertyMap properties, Func<string, string, bool> isId)
    {
        (long labels, long keys, long content) = (0, 0, 0);
        foreach (string label in labelSet.AsSpan())
        {
            labels = Combine(labels, HashOf(label));
        }

        List<long> ids = [];
        for (int i = 0; i < properties.Count; i++)
        {
            (string key, PropertyValue value) = properties[i];
            (keys, content) = (Combine(keys, HashOf(key)), Combine(content, HashOf(value)));
            if (key.EndsWith("id", StringComparison.OrdinalIgnoreCase) && TextOf(value) is { } text && isId(key, text))
            {
                ids.Add(Combine(HashOf(key), HashOf(text)));
            }
        }

        return properties.Count == 0 ? []
            : [Combine(labels, keys, content), .. ids.Select(id => Combine(labelSet.Count > 0 ? labels : keys, id))];
    }

    private static long Hash(NodeTrait trait, params ReadOnlySpan<long> parts) => (Combine(parts) & ~TraitMask) | (long)trait;

    /// <summary>One corrected cell can change the kind of a whole column, so a text counts as the number that it shows.</summary>
    private static double? NumberOf(PropertyValue value) => value.Kind switch
    {
        PropertyKind.Int64 => value.AsInt64(),
        PropertyKind.Float64 => value.AsFloat64(),
        PropertyKind.Text when double.TryParse(value.Payload, NumberStyles.Float, CultureInfo.InvariantCulture, out double read) => read,
        _ => null,
    };

    private static string? TextOf(PropertyValue value) => value.Kind switch
    {
        PropertyKind.Text => value.AsText(),
        PropertyKind.Int64 => value.AsInt64().ToString(CultureInfo.InvariantCulture),
        _ => null,
    };
}
