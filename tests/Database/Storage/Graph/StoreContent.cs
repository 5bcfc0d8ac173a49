using System.Buffers;
using System.Buffers.Binary;
using System.IO.Hashing;
using System.Text;
using SimGraph.Properties.Storage.Graph.Model;
using SimGraph.Storage.Graph;

namespace SimGraph.Tests.Storage.Graph;

/// <summary>
/// The expected key-value pairs of a graph according to docs/database/storage-formats.md, derived directly from the model.
/// </summary>
internal sealed class StoreContent
{
    private readonly SortedDictionary<byte[], byte[]> _pairs = new(
        Comparer<byte[]>.Create((left, right) => left.AsSpan().SequenceCompareTo(right)));

    private StoreContent(GraphState model)
    {
        foreach (GraphNode node in model.ListNodes())
        {
            _pairs[[(byte)'N', .. Big(node.Id.Value)]] = Write((ref CanonicalWriter writer) =>
            {
                writer.WriteLabels(node.Labels);
                writer.WriteProperties(node.Properties);
            });
            foreach (string label in node.Labels)
            {
                _pairs[[(byte)'L', .. Name(label), .. Big(node.Id.Value)]] = [];
                _pairs[[(byte)'C', .. Name(label)]] = Little((ulong)model.ListNodes().Count(other => other.Labels.Contains(label)));
            }
        }

        foreach (GraphEdge edge in model.ListEdges())
        {
            _pairs[[(byte)'E', .. Big(edge.Id.Value)]] = Write((ref CanonicalWriter writer) =>
            {
                writer.WriteId(edge.From);
                writer.WriteId(edge.To);
                writer.WriteName(edge.Type);
                writer.WriteProperties(edge.Properties);
            });
            _pairs[[(byte)'O', .. Big(edge.From.Value), .. Name(edge.Type), .. Big(edge.Id.Value)]] = Little(edge.To.Value);
            _pairs[[(byte)'I', .. Big(edge.To.Value), .. Name(edge.Type), .. Big(edge.Id.Value)]] = Little(edge.From.Value);
            _pairs[[(byte)'T', .. Name(edge.Type), .. Big(edge.Id.Value)]] = [];
        }

        foreach ((IndexDefinition index, ElementId? builtTo) in model.Value.Indexes)
        {
            ulong count = 0;
            UInt128 sum = 0;
            foreach (Element element in model.Value.All(index.Target))
            {
                if (element[index.Key] is not { } value || (builtTo is { } last && element.Id > last))
                {
                    continue;
                }

                PairBuffer ordered = new();
                OrderedValue.Append(ordered, value);
                byte[] key = [(byte)'P', (byte)index.Target, .. Name(index.Key), .. ordered.Value, .. Big(element.Id.Value)];
                _pairs[key] = [];
                count++;
                sum = unchecked(sum + XxHash128.HashToUInt128(key));
            }

            _pairs[[(byte)'D', (byte)index.Target, .. Name(index.Key)]] =
                [.. Little(count), .. Little(sum), .. builtTo is { } reached ? Little(reached.Value) : []];
        }

        foreach ((byte[] key, byte[] value) in _pairs)
        {
            Digest = key[0] == 'P' ? Digest : unchecked(Digest + XxHash128.HashToUInt128((byte[])[.. key, .. value]));
        }

        if (!ReferenceEquals(model.Value, GraphValue.Empty))
        {
            _pairs["M"u8.ToArray()] = [1, 0, .. Little((ulong)model.NodeCount), .. Little((ulong)model.EdgeCount), .. Little(Digest)];
        }
    }

    private delegate void Writing(ref CanonicalWriter writer);

    public UInt128 Digest { get; }

    public static StoreContent Of(GraphState model) => new(model);

    public static string Format(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value) =>
        $"{(char)key[0]} {Convert.ToHexString(key[1..])} = {Convert.ToHexString(value)}";

    public string[] List() => [.. _pairs.Select(pair => Format(pair.Key, pair.Value))];

    private static byte[] Write(Writing write)
    {
        ArrayBufferWriter<byte> buffer = new();
        CanonicalWriter writer = new(buffer);
        write(ref writer);
        writer.Complete();
        return buffer.WrittenSpan.ToArray();
    }

    private static byte[] Name(string name)
    {
        byte[] utf8 = Encoding.UTF8.GetBytes(name);
        return [(byte)(utf8.Length >> 8), (byte)utf8.Length, .. utf8];
    }

    private static byte[] Big(ulong number)
    {
        byte[] bytes = new byte[8];
        BinaryPrimitives.WriteUInt64BigEndian(bytes, number);
        return bytes;
    }

    private static byte[] Little(ulong number) => BitConverter.GetBytes(number);

    private static byte[] Little(UInt128 number) => [.. Little((ulong)number), .. Little((ulong)(number >> 64))];
}
