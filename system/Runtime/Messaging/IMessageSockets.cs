namespace SimGraph.Runtime.Messaging;

/// <summary>
/// Sockets with exactly the semantics that ZeroMQ guarantees: silent loss at the high-water mark, slow joiners, atomic multipart messages
/// and reconnects. Thread-safe.
/// </summary>
public interface IMessageSockets
{
    /// <summary>Opens a socket, which the caller must dispose.</summary>
    /// <exception cref="ArgumentException">An option is invalid.</exception>
    /// <exception cref="NotSupportedException">This process was built without message sockets.</exception>
    IMessageSocket Open(MessageSocketKind kind, MessageSocketOptions options);
}
