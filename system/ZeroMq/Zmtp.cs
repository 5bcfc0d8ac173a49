using SimGraph.Runtime.Network;

namespace SimGraph.ZeroMq;

/// <summary>The greeting and the reads of ZeroMQ's protocol (RFC 23). Every refusal is a <see cref="NetworkException"/>.</summary>
internal static class Zmtp
{
    private const int GreetingBytes = 64;
    private const int VersionOffset = 10;
    private const int MechanismOffset = 12;
    private const int MechanismBytes = 20;

    /// <summary>Exchanges greetings, and refuses a peer that does not offer version 3 or later with the same mechanism.</summary>
    public static async Task GreetAsync(IConnection peer, bool hasKeys, bool asServer, CancellationToken cancellationToken)
    {
        byte[] mechanism = hasKeys ? [.. "CURVE"u8] : [.. "NULL"u8];
        Array.Resize(ref mechanism, MechanismBytes);
        byte[] own = [0xFF, .. new byte[8], 0x7F, 3, 0, .. mechanism, hasKeys && asServer ? (byte)1 : (byte)0, .. new byte[31]];
        await peer.WriteAsync(own, cancellationToken);

        // The greeting of an older version is shorter, so the version is checked before the rest is awaited.
        byte[] start = await ReadAsync(peer, [], VersionOffset + 1, cancellationToken);
        Require(start[0] == 0xFF && (start[VersionOffset - 1] & 1) == 1 && start[VersionOffset] >= 3, "the peer does not use ZMTP 3");
        byte[] greeting = await ReadAsync(peer, start, GreetingBytes - start.Length, cancellationToken);
        Require(greeting.AsSpan(MechanismOffset, MechanismBytes).SequenceEqual(mechanism), "the peer uses another mechanism");
    }

    /// <summary>Returns the bytes that were read before, followed by exactly <paramref name="length"/> more.</summary>
    public static async Task<byte[]> ReadAsync(IConnection peer, byte[] before, int length, CancellationToken cancellationToken)
    {
        byte[] bytes = new byte[before.Length + length];
        before.CopyTo(bytes, 0);
        for (int filled = before.Length; filled < bytes.Length;)
        {
            int read = await peer.ReadAsync(bytes.AsMemory(filled), cancellationToken);
            Require(read > 0, "the peer closed the connection");
            filled += read;
        }

        return bytes;
    }

    public static void Require(bool condition, string reason)
    {
        if (!condition)
        {
            throw new NetworkException(NetworkError.Reset, $"ZeroMQ: {reason}");
        }
    }
}
