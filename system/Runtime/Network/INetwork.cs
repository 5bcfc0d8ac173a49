namespace SimGraph.Runtime.Network;

/// <summary>
/// Byte-stream connections with TCP semantics. The interface is a byte stream rather than a message bus because leaks and torn frames arise
/// in connections, handshakes and partial reads; framing is shared code on top of it. Thread-safe.
/// </summary>
public interface INetwork
{
    /// <summary>Starts accepting connections at the address.</summary>
    /// <exception cref="NetworkException">The address is in use or is not local.</exception>
    ValueTask<IListener> ListenAsync(NetworkAddress address, CancellationToken cancellationToken);

    /// <summary>
    /// Opens a connection. An unresponsive peer blocks the call until the token is cancelled, so pass a token with a timeout.
    /// </summary>
    /// <exception cref="NetworkException">Refused, unreachable, or the name does not resolve.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled; nothing is left open.</exception>
    ValueTask<IConnection> ConnectAsync(NetworkAddress address, CancellationToken cancellationToken);
}
