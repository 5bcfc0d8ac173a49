using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>The part of an <see cref="IProcessObserver"/> that follows sockets and host names. A call may block.</summary>
internal interface INetworkObserver
{
    void OnBound(int port) { }

    void OnListen() { }

    /// <summary>Returns false to refuse the connection.</summary>
    bool OnConnecting(TcpSocket socket, ReadOnlySpan<byte> address);

    /// <summary>Called after an attempt to connect, with its errno or 0.</summary>
    void OnConnect(ReadOnlySpan<byte> address, int error) { }

    /// <summary>Called once for each message on a socket of any kind, before <see cref="OnSending"/> receives its parts.</summary>
    void OnMessage();

    void OnSending(StreamSocket socket, ReadOnlySpan<byte> bytes) { }

    void OnReceiving(StreamSocket socket) { }

    /// <summary>Returns true if an unknown host name stands for <c>localhost</c>.</summary>
    bool TryRedirect(string name) => false;

    void OnUnknownName(string name) { }

    /// <summary>Returns the port of <c>localhost</c> that stands in for a missing Unix socket, or null.</summary>
    int? PortFor(string path) => null;

    void OnMissingSocket(string path) { }
}
