// A corrected file has another hash, and may have another name, so it is recognized by its nodes. The record of an import holds hashes of a
// sample of them: of the first node, and the smallest of the others, which are spread evenly over the files. A later import looks for these
// among all of its nodes.

using System.Globalization;
using System.IO.Hashing;
using System.Runtime.InteropServices;
using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Collects the hashes by which a later import recognizes the nodes of this one.</summary>
internal sealed class NodeSample
{
    /// <summary>The number of hashes of a node, see <see cref="HashesOf"/>.</summary>
    public const int Traits = 4;

    /// <summary>A match in one of the first traits shows that a node would be duplicated. The others only suggest it.</summary>
    public const int CertainTraits = 2;

    private const int PerTrait = 32;

    private readonly SortedSet<long>[] _smallest = [[], [], [], []];
    private long?[]? _first;

    /// <summary>
    /// Hashes a node's labels with its properties; its labels, or else its keys, with its stored id; its properties alone; and its labels
    /// with its id in the file, if any. A trait that the node lacks is null.
    /// </summary>
    public static long?[] HashesOf(SourceNode node)
    {
        long labels = 0;
        foreach (string label in node.Labels.AsSpan())
        {
            labels = Combine(labels, HashOf(label));
        }

        (long keys, long content) = (0, 0);
        string? fileId = node.Id?[(node.Id.IndexOf(SourceIds.Separator, StringComparison.Ordinal) + 1)..];
        string? storedId = null;
        for (int i = 0; i < node.Properties.Count; i++)
        {
            (string key, PropertyValue value) = node.Properties[i];
            keys = Combine(keys, HashOf(key));
            content = Combine(content, HashOf(value));
            storedId ??= key.EndsWith("id", StringComparison.OrdinalIgnoreCase) && TextOf(value) is { } text
                && (key.Length == 2 || text == fileId) ? text : null;
        }

        long? properties = node.Properties.Count == 0 ? null : Combine(keys, content);
        return
        [
            properties is { } all ? Combine(0, labels, all) : null,
            storedId is null ? null : Combine(1, node.Labels.Count > 0 ? labels : keys, HashOf(storedId)),
            properties,
            Combine(3, labels, HashOf(fileId)),
        ];
    }

    public static long HashOf(string? text) => (long)XxHash3.HashToUInt64(MemoryMarshal.AsBytes(text.AsSpan()));

    public static long HashOf(PropertyValue value) => (long)XxHash3.HashToUInt64(value.Payload, Combine((long)value.Kind, value.Bits));

    public static long Combine(params ReadOnlySpan<long> parts) => (long)XxHash3.HashToUInt64(MemoryMarshal.AsBytes(parts));

    public void Add(SourceNode node)
    {
        long?[] hashes = HashesOf(node);
        _first ??= hashes;
        for (int trait = 0; trait < Traits; trait++)
        {
            SortedSet<long> smallest = _smallest[trait];
            if (hashes[trait] is { } hash && (smallest.Count < PerTrait || hash < smallest.Max) && smallest.Add(hash)
                && smallest.Count > PerTrait)
            {
                smallest.Remove(smallest.Max);
            }
        }
    }

    public long[] ToArray() => [.. _smallest.SelectMany(static hashes => hashes).Union(_first?.OfType<long>() ?? [])];

    private static string? TextOf(PropertyValue value) => value.Kind switch
    {
        PropertyKind.Text => value.AsText(),
        PropertyKind.Int64 => value.AsInt64().ToString(CultureInfo.InvariantCulture),
        _ => null,
    };
}
