namespace SimGraph.Simulation.Network;

/// <content>The calls of an <see cref="IKernelSocket"/>, which never wait.</content>
internal sealed partial class SimulatedConnection
{
    private bool _isWindowFull;

    public IKernelSocket? Socket { get; set; }

    /// <summary>See <see cref="IKernelPort"/>. Set on the accepting end.</summary>
    public object? Route { get; init; }

    /// <summary>What the kernel of a hosted program knows about the fault that has broken the connection.</summary>
    public object? BrokenBy { get; set; }

    public int Readable => Incoming.Readable;

    public bool HasEnded => Incoming.HasEnded;

    public bool IsReset => _state == State.Reset;

    /// <summary>Whether the reset came from the retransmission timeout.</summary>
    public bool HasTimedOut { get; set; }

    /// <summary>Whether a segment would reach the peer's machine now, and its answer would return.</summary>
    public bool IsPeerReachable => Outgoing.IsPassable && Incoming.IsPassable;

    /// <summary>False if the peer has closed or lost its end.</summary>
    public bool IsPeerOpen => Outgoing.Receiver.IsOpen;

    /// <summary>Whether the end of the stream, or the bytes before it, are still on their way from a peer that has closed.</summary>
    public bool IsPeerClosing => Outgoing.Receiver.WasClosedInOrder && Incoming.IsInTransit;

    /// <summary>A fault can make this return fewer bytes than are readable.</summary>
    public int Read(Memory<byte> target) => Incoming.Read(target);

    /// <summary>Sends as many bytes as fit in the window. They arrive even if the process ends before.</summary>
    public int Send(ReadOnlySpan<byte> bytes)
    {
        int sent = Outgoing.Send(bytes);
        _isWindowFull = !Outgoing.HasRoom;
        return sent;
    }

    /// <summary>Closes the end as close(2) does.</summary>
    public void CloseSocket() => Close(Socket!.ResetsOnClose ? State.Aborted : State.Closed);
}
