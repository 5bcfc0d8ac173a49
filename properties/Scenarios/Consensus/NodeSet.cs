using System.Numerics;
using SimGraph.Cluster.Consensus;

namespace SimGraph.Properties.Consensus;

/// <summary>Some nodes of a cluster of cores. Bit i stands for the node in slot i, whose id is i + 1.</summary>
internal readonly record struct NodeSet(uint Bits)
{
    public const int SlotsMax = 30;

    public bool IsEmpty => Bits == 0;

    public int Count => BitOperations.PopCount(Bits);

    /// <summary>The lowest slot.</summary>
    public int First => BitOperations.TrailingZeroCount(Bits);

    public IEnumerable<int> Slots => Enumerable.Range(0, BitOperations.Log2(Bits) + 1).Where(Has);

    public static NodeSet operator |(NodeSet left, NodeSet right) => new(left.Bits | right.Bits);

    public static NodeSet operator &(NodeSet left, NodeSet right) => new(left.Bits & right.Bits);

    public static NodeSet operator -(NodeSet left, NodeSet right) => new(left.Bits & ~right.Bits);

    public static NodeSet Of(int slot) => new(1u << slot);

    public static NodeSet Of(NodeId id) => Of(id.Value - 1);

    public static NodeSet Below(int slot) => new((1u << slot) - 1);

    public bool Has(int slot) => ((Bits >> slot) & 1) != 0;

    /// <summary>The same nodes in a cluster without the given slot, where each later node has the next lower id.</summary>
    public NodeSet WithoutSlot(int slot) => (this & Below(slot)) | new NodeSet(Bits >> (slot + 1) << slot);

    public override string ToString() => string.Join(' ', Slots.Select(static slot => $"n{slot + 1}"));
}
