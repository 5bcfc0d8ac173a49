namespace SimGraph.Runtime.Messaging;

/// <summary>The settings of a message socket. Linger is always zero, so unsent messages are lost on disposal.</summary>
public sealed record MessageSocketOptions
{
    /// <summary>Outgoing messages queued per peer before the socket drops or waits, depending on its pattern. Default 1,000.</summary>
    public int SendHighWaterMark { get; init; } = 1000;

    /// <summary>Incoming messages queued per peer before reading from it pauses; network buffers hold more. Default 1,000.</summary>
    public int ReceiveHighWaterMark { get; init; } = 1000;

    /// <summary>
    /// The identity by which routers address this socket; if empty, each router assigns one. A newer peer with the same identity replaces
    /// the older one.
    /// </summary>
    public ReadOnlyMemory<byte> Identity { get; init; }

    /// <summary>The delay before reconnecting. Default 100 ms.</summary>
    public TimeSpan ReconnectInterval { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>The largest accepted frame; a peer that sends a larger one is disconnected. Default 8 MiB.</summary>
    public int FrameBytesMax { get; init; } = 8 * 1024 * 1024;

    /// <summary>Throws if a setting is invalid.</summary>
    /// <exception cref="ArgumentException">The message names the setting and its allowed range.</exception>
    public void Validate()
    {
        Require(
            SendHighWaterMark is >= 1 and <= 1_000_000, $"{nameof(SendHighWaterMark)} is {SendHighWaterMark}; must be 1 to 1000000");
        Require(
            ReceiveHighWaterMark is >= 1 and <= 1_000_000,
            $"{nameof(ReceiveHighWaterMark)} is {ReceiveHighWaterMark}; must be 1 to 1000000");
        Require(Identity.Length <= 255, $"{nameof(Identity)} has {Identity.Length} bytes; the maximum is 255");
        Require(
            Identity.IsEmpty || Identity.Span[0] != 0,
            $"{nameof(Identity)} begins with a zero byte, which is reserved for identities that routers assign");
        Require(
            ReconnectInterval >= TimeSpan.FromMilliseconds(1) && ReconnectInterval <= TimeSpan.FromMinutes(10),
            $"{nameof(ReconnectInterval)} is {ReconnectInterval}; must be 1 ms to 10 min");
        Require(
            FrameBytesMax is >= 256 and <= 1024 * 1024 * 1024,
            $"{nameof(FrameBytesMax)} is {FrameBytesMax}; must be 256 to 1073741824");
    }

    private static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new ArgumentException($"message socket options: {message}");
        }
    }
}
