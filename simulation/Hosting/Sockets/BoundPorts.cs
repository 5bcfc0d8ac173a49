namespace SimGraph.Hosting.Sockets;

/// <summary>
/// Tracks the ports that a process's sockets are bound to. An IPv4 and an IPv6 socket may share a port. The simulated network has no
/// address families, so the first of the two to listen receives all connections.
/// </summary>
internal sealed class BoundPorts
{
    private readonly Dictionary<(int Port, bool IsV6), TcpSocket> _bound = [];

    /// <summary>Returns false if another socket of the same family is bound to the port.</summary>
    public bool TryBind(TcpSocket socket) =>
        _bound.TryAdd((socket.LocalPort, socket.IsV6), socket) || _bound[(socket.LocalPort, socket.IsV6)] == socket;

    /// <summary>Whether a socket of the other address family is listening on the same port.</summary>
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
