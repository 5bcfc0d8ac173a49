using SimGraph.Runtime.Messaging;
using SimGraph.ZeroMq;

namespace SimGraph.Server;

/// <summary>
/// The message sockets of this process. NetMQ is loaded only in a process that creates them.
/// </summary>
internal sealed class ZeroMqSockets(CurveKeys? keys) : IAsyncDisposable
{
    private readonly NetMqSockets _sockets = new() { Keys = keys, PeerBytesMax = MemoryShares.OfProcess().PublishPortBytesMax };

    public IMessageSockets Sockets => _sockets;

    public ValueTask DisposeAsync() => _sockets.DisposeAsync();
}
