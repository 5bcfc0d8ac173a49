namespace SimGraph.Simulation.Network;

/// <summary>
/// The socket of a hosted program that owns a connection end. It belongs to the kernel, so it uses the end without tasks, and also works
/// while its process is paused.
/// </summary>
internal interface IKernelSocket
{
    /// <summary>Whether closing the socket sends a reset instead of the end of the stream.</summary>
    bool ResetsOnClose { get; }

    /// <summary>TCP_USER_TIMEOUT, which replaces the network's retransmission timeout. Null if it is not set.</summary>
    TimeSpan? UserTimeout { get; }

    /// <summary>Called when bytes, the end of the stream or a reset have arrived, or when the window has opened.</summary>
    void OnChanged();

    /// <summary>Called when everything that was sent has arrived, also after the socket was closed.</summary>
    void OnDelivered();

    /// <summary>Called when the peer may have stopped answering, so that a healthy connection needs no keep-alive timer.</summary>
    void OnDisturbed();
}
