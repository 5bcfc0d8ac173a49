using NetMQ;
using SimGraph.Runtime.Messaging;

namespace SimGraph.ZeroMq;

/// <content>The relay of a socket that has CURVE keys.</content>
internal sealed partial class NetMqSocket
{
    private CurveRelay? _relay;

    /// <summary>Routes all connections through a relay. Called once, before the socket is returned to its user.</summary>
    public void Protect(CurveKeys keys) =>
        _relay = new CurveRelay(keys, _names.Network, _naming, _peersMax, _handshakeTimeout, BetweenMessagesAsync);

    // Also works while the socket closes, because the relay disconnects it then.
    private Task<bool> BetweenMessagesAsync(Action<NetMQSocket> action) => _loop.InvokeAsync(() =>
    {
        ObjectDisposedException.ThrowIf(_isGone, this);

        // When polled, these two kinds prefetch the first frame of a message. A disconnect would drop the remaining frames, and the owner
        // thread would wait for them forever.
        if (Kind is MessageSocketKind.Router or MessageSocketKind.Subscriber)
        {
            TryReceive();
        }

        action(_socket);
        return true;
    });
}
