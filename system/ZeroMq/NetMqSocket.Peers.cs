using NetMQ;
using SimGraph.Runtime.Messaging;

namespace SimGraph.ZeroMq;

/// <content>What stands between NetMQ and the peers: CURVE keys, and the limits of memory.</content>
internal sealed partial class NetMqSocket
{
    private PeerRelay? _relay;
    private SendBacklog? _backlog;
    private FrameGate? _frames;

    /// <summary>Called once, before the socket is returned to its user.</summary>
    public void Protect(CurveKeys? keys, long? peerBytesMax, int frameBytesMax)
    {
        if (peerBytesMax is { } bytesMax)
        {
            _backlog = new SendBacklog(bytesMax);
            int overheadBytes = keys is null ? 0 : PeerRelay.FrameOverhead;
            _frames = Kind == MessageSocketKind.Pull ? new FrameGate(bytesMax, frameBytesMax, overheadBytes) : null;
        }

        if (keys is not null || _frames is not null)
        {
            _relay = new PeerRelay(keys, _names.Network, _naming, _peersMax, _handshakeTimeout, BetweenMessagesAsync)
            {
                Backlog = _backlog,
                Frames = _frames,
            };
        }
    }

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
