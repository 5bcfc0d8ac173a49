// Only TCP connections that the object's own code uses lose their peer. A generic host as a whole does not lose its peers, but its hosted
// services do.

using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Posix.Sockets;
using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>Knows the connections that each object uses, and disturbs their peers before the stop of a <see cref="StopMoment"/>.</summary>
/// <param name="process">The process of the test.</param>
/// <param name="moment">Null if the run only has to show which objects have peers.</param>
internal sealed class StopPeers(HostedProcess process, StopMoment? moment)
{
    private const int SocketsMax = 256;

    // The object gets this time to notice the fault, and to begin what it does then, such as connecting again.
    private static readonly TimeSpan Lead = TimeSpan.FromMilliseconds(100);

    private readonly List<(TcpSocket Socket, OwnerCall User)> _used = [];

    // One call that listens and then connects makes a pipe, with which a library wakes its own thread. A pipe has no peer.
    private readonly List<TcpSocket> _pipes = [];
    private WorkOwner? _victim;

    /// <summary>The line of the fault in a story; null until it has occurred.</summary>
    public StopStep? Step { get; private set; }

    /// <summary>The latest call that has begun to listen on a socket.</summary>
    public OwnerCall? Listener { get; set; }

    public bool HasPeers(WorkOwner owner) => SocketsOf(owner) is not [];

    public bool IsDisturbed(WorkOwner owner) => owner == _victim;

    /// <summary>Called when code connects, sends or receives. Returns false if a connection is refused.</summary>
    public bool OnUse(TcpSocket socket, OwnerCall user)
    {
        if (user == Listener && !socket.IsConnected && _pipes.Count < SocketsMax)
        {
            _pipes.RemoveAll(static known => known.IsClosed);
            _pipes.Add(socket);
        }

        if (IsPipe(socket))
        {
            return true;
        }

        if (!_used.Exists(known => known.Socket == socket && known.User.Owner == user.Owner))
        {
            _used.RemoveAll(static known => known.Socket.IsClosed);
            if (_used.Count < SocketsMax)
            {
                _used.Add((socket, user));
            }
        }

        if (_victim is null || !user.IsWithin(_victim))
        {
            return true;
        }

        // A peer that is gone returns after the stop, which reveals work that connects again too late.
        socket.IsPeerSilent |= moment!.Peer == PeerFault.Silent;
        return moment.Peer != PeerFault.Gone || _victim.Stops is [{ Ended: not null }, ..];
    }

    /// <summary>Called when a stop is about to begin. It may block.</summary>
    public void BeforeStop(WorkOwner? owner, string method)
    {
        if (_victim is not null || moment is not { Peer: not PeerFault.None } || (owner?.Number, method) != (moment.Owner, moment.Method))
        {
            return;
        }

        _victim = owner;
        bool isGone = moment.Peer == PeerFault.Gone;
        string fault = isGone ? "its peer closes the connection and exits" : "its peer stops answering";
        Step = new StopStep(process.Machine.World.Now, fault, Place: null);
        foreach (TcpSocket socket in SocketsOf(owner!))
        {
            socket.IsPeerSilent = !isGone;
            if (isGone)
            {
                socket.LosePeer();
            }
        }

        Caller.Threads.Suspend(Lead);
    }

    private bool IsPipe(TcpSocket socket) =>
        _pipes.Exists(pipe => pipe == socket || (pipe.LocalPort, pipe.RemotePort) == (socket.RemotePort, socket.LocalPort));

    private TcpSocket[] SocketsOf(WorkOwner owner) =>
    [
        .. _used.Where(known => known.Socket is { IsConnected: true, IsClosed: false, IsBroken: false } && known.User.IsWithin(owner))
            .Select(static known => known.Socket),
    ];
}
