namespace SimGraph.Hosting.Linux.Sockets;

/// <summary>A socket that listens for connections, or carries a stream of bytes.</summary>
internal abstract class StreamSocket(MachineProgram process, bool isV6) : HostedSocket(process, isV6)
{
    // The default of net.core.somaxconn.
    private const int BacklogMax = 4096;

    public abstract bool IsListening { get; }

    /// <summary>Whether a send fails with EPIPE.</summary>
    public virtual bool IsBroken => false;

    /// <summary>How many reads have reported the end of the stream.</summary>
    public int ReadsAtEnd { get; set; }

    public abstract bool TryAccept(out StreamSocket? accepted);

    public abstract int Receive(Span<byte> target, bool peeks);

    /// <summary>Buffers as many bytes as fit, and returns their count.</summary>
    public abstract int Send(ReadOnlySpan<byte> bytes);

    /// <summary>As on Linux, a backlog holds one connection more than its limit.</summary>
    protected static int LimitOf(int backlog) => (int)Math.Min((uint)backlog, BacklogMax);
}
