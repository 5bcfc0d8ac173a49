using System.Runtime.InteropServices;
using SimGraph.Cluster.Consensus;

namespace SimGraph.Properties.Consensus;

/// <summary>
/// Messages in the order of their sending. A step names one by its link and its kind, and counts from the newest. So it still means the
/// same message after the removal of most other steps.
/// </summary>
internal sealed class PacketList
{
    private readonly List<(ConsensusMessage Message, ulong SenderFolder)> _packets = [];
    private readonly List<ushort> _keys = [];

    public int Count => _packets.Count;

    public (ConsensusMessage Message, ulong SenderFolder) this[int index]
    {
        get => _packets[index];
        set => _packets[index] = value;
    }

    public void Add((ConsensusMessage Message, ulong SenderFolder) packet)
    {
        _packets.Add(packet);
        _keys.Add(KeyOf(packet.Message.From.Value - 1, packet.Message.To.Value - 1, packet.Message.Kind));
    }

    public void Remove(int index, int count = 1)
    {
        _packets.RemoveRange(index, count);
        _keys.RemoveRange(index, count);
    }

    public CoreStep StepFor(CoreStepKind kind, int index)
    {
        ConsensusMessage message = _packets[index].Message;
        int newer = CollectionsMarshal.AsSpan(_keys)[(index + 1)..].Count(_keys[index]);
        return new CoreStep(kind, NodeSet.Of(message.From), NodeSet.Of(message.To), (ushort)newer) { Message = message.Kind };
    }

    /// <summary>Returns the oldest message of that link and kind if there are too few, and -1 if there is none.</summary>
    public int IndexOf(CoreStep step)
    {
        ReadOnlySpan<ushort> keys = CollectionsMarshal.AsSpan(_keys);
        ushort key = KeyOf(step.Nodes.First, step.Peers.First, step.Message);
        int index = keys.IndexOf(key);
        for (int older = keys.Count(key) - 1 - step.Number; older > 0; older--)
        {
            index += 1 + keys[(index + 1)..].IndexOf(key);
        }

        return index;
    }

    private static ushort KeyOf(int from, int to, MessageKind kind) => (ushort)((from << 10) | (to << 4) | (int)kind);
}
