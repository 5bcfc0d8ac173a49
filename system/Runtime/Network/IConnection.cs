namespace SimGraph.Runtime.Network;

/// <summary>
/// One byte-stream connection. One reader and one writer at a time, which may be different tasks; <see cref="Abort"/> and disposal from
/// any task. Disposal closes at once: unread and unsent bytes may be lost. It is idempotent, and ends pending calls with
/// <see cref="NetworkException"/> or <see cref="ObjectDisposedException"/>.
/// </summary>
public interface IConnection : IAsyncDisposable
{
    /// <summary>Address of this end.</summary>
    NetworkAddress LocalAddress { get; }

    /// <summary>Address of the other end.</summary>
    NetworkAddress RemoteAddress { get; }

    /// <summary>
    /// Reads at least one byte, or 0 when the peer has completed its writes. May return fewer bytes than were written at once.
    /// </summary>
    /// <exception cref="NetworkException">The connection was reset or aborted.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled; no byte is lost, the connection stays usable.</exception>
    ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken);

    /// <summary>
    /// Writes all bytes, waiting while the buffers are full. Returning does not imply delivery. After a failure or cancellation an unknown
    /// prefix has been sent, so the connection must be aborted; cancellation does so automatically.
    /// </summary>
    /// <exception cref="NetworkException">The connection was reset or aborted, or its writes are completed.</exception>
    ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken);

    /// <summary>
    /// Half-closes the connection: the peer reads 0 after the bytes already written. This end can still read. Idempotent.
    /// </summary>
    void CompleteWrites();

    /// <summary>Resets the connection: both ends fail, buffered bytes are dropped. Idempotent, never throws.</summary>
    void Abort();
}
