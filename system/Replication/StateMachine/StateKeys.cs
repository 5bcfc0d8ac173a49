using System.Buffers.Binary;

namespace SimGraph.Replication.StateMachine;

/// <summary>The keys that the state machine keeps in the tree in addition to those of the graph store.</summary>
internal static class StateKeys
{
    public const int SessionBytes = 1 + sizeof(ulong);

    private const byte SessionSpace = (byte)'S';

    /// <summary>The term of the last applied entry, u64. Its index is the sequence number of the tree.</summary>
    public static ReadOnlyMemory<byte> Applied { get; } = new[] { (byte)'A' };

    /// <summary>The membership of the last entry that held one, encoded; absent before the first.</summary>
    public static ReadOnlyMemory<byte> Membership { get; } = new[] { (byte)'V' };

    /// <summary>The prefix of all session keys.</summary>
    public static ReadOnlyMemory<byte> Sessions { get; } = new[] { SessionSpace };

    /// <summary>Writes a session's key; big-endian, so that keys sort by id.</summary>
    public static void WriteSession(Span<byte> target, ulong id)
    {
        target[0] = SessionSpace;
        BinaryPrimitives.WriteUInt64BigEndian(target[1..], id);
    }

    /// <summary>The id in a session's key.</summary>
    /// <exception cref="FormatException">The key is not a session key.</exception>
    public static ulong ReadSession(ReadOnlySpan<byte> key) => key.Length == SessionBytes
        ? BinaryPrimitives.ReadUInt64BigEndian(key[1..])
        : throw new FormatException($"the key of a session has {key.Length} bytes, not {SessionBytes}");
}
