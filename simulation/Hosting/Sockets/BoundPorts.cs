namespace SimGraph.Hosting.Sockets;

/// <summary>
/// Which ports the sockets of a process are bound to. An IPv4 and an IPv6 socket may have the same one. The simulated network knows no
/// families: the first of them that listens gets the connections.
/// </summary>
internal sealed class BoundPorts
{
    private readonly Dictionary<(int Port, bool IsV6), TcpSocket> _bound = [];

    /// <summary>Binds a socket to its port; false if another one of its family has it.</summary>
    public bool TryBind(TcpSocket socket) =>
        _bound.TryAdd((socket.LocalPort, socket.IsV6), socket) || _bound[(socket.LocalPort, socket.IsV6)] == socket;

    /// <summary>Whether the socket's counterpart of the other family listens.</summary>
    public bool HasListener(TcpSocket socket) =>
        _bound.TryGetValue((socket.LocalPort, !socket.IsV6), out TcpSocket? other) && other.IsListening;

    public void Release(TcpSocket socket)
    {
        if (_bound.TryGetValue((socket.LocalPort, socket.IsV6), out TcpSocket? bound) && bound == socket)
        {
            _bound.Remove((socket.LocalPort, socket.IsV6));
        }
    }
}
