using NetMQ;
using SimGraph.Runtime.Messaging;

namespace SimGraph.ZeroMq;

/// <content>The relay of a socket that has CURVE keys.</content>
internal sealed partial class NetMqSocket
{
    private CurveRelay? _relay;

    /// <summary>Routes all connections through a relay. Called once, before the socket is handed out.</summary>
    public void Protect(CurveKeys keys) =>
        _relay = new CurveRelay(keys, _names.Network, _naming, _peersMax, _handshakeLimit, BetweenMessagesAsync);

    // Also works while the socket closes, because the relay disconnects it then.
    private Task<bool> BetweenMessagesAsync(Action<NetMQSocket> action) => _loop.InvokeAsync(() =>
    {
        ObjectDisposedException.ThrowIf(_isGone, this);

        // When they are polled, these two kinds read the first frame of a message ahead. A disconnect would drop the other frames, and
        // the owner thread would wait for them for ever.
        if (Kind is MessageSocketKind.Router or MessageSocketKind.Subscriber)
        {
            TryReceive();
        }

        action(_socket);
        return true;
    });
}
