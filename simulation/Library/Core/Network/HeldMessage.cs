namespace SimGraph.Simulation.Network;

/// <summary>
/// The bytes of one write to a TCP connection, which stay in the network until the scenario decides. As in TCP, whatever follows them in
/// the same direction waits too. See <see cref="SimulatedNetwork.HoldAsync"/>.
/// </summary>
public sealed class HeldMessage
{
    private readonly long _arrival;
    private BytePipe? _pipe;

    internal HeldMessage(BytePipe pipe, long arrival, ReadOnlySpan<byte> bytes) =>
        (_pipe, _arrival, Bytes) = (pipe, arrival, bytes.ToArray());

    /// <summary>What was written.</summary>
    public ReadOnlyMemory<byte> Bytes { get; }

    /// <summary>Lets the bytes arrive, unless their connection has been reset meanwhile.</summary>
    /// <exception cref="InvalidOperationException">The message has been released or dropped.</exception>
    public void Release() => Take().Release(_arrival);

    /// <summary>Loses the bytes. TCP cannot continue without them, so both ends of their connection are reset.</summary>
    /// <exception cref="InvalidOperationException">The message has been released or dropped.</exception>
    public void Drop()
    {
        BytePipe pipe = Take();
        pipe.Release(_arrival);
        pipe.LoseInFlight();
    }

    private BytePipe Take()
    {
        (BytePipe? pipe, _pipe) = (_pipe, null);
        return pipe ?? throw new InvalidOperationException("the message has already been released or dropped");
    }
}
