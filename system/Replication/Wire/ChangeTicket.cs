namespace SimGraph.Replication.Wire;

/// <summary>
/// Shows that a request for a change of the membership was sent after the previous one was decided. A leader accepts only its current
/// ticket, so an attempt that its client has abandoned cannot undo a later command. No leader has the default value.
/// </summary>
/// <param name="Term">The leader's term.</param>
/// <param name="Decisions">How many requests its process has begun, refused, or found to be in effect.</param>
internal readonly record struct ChangeTicket(ulong Term, ulong Decisions)
{
    /// <exception cref="ProtocolException">Not a ticket.</exception>
    public static ChangeTicket Decode(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body, "ticket of a change");
        var ticket = new ChangeTicket(reader.ReadUInt64(), reader.ReadUInt64());
        reader.End();
        return ticket;
    }

    public byte[] Encode()
    {
        var writer = new FrameWriter();
        writer.WriteUInt64(Term);
        writer.WriteUInt64(Decisions);
        return writer.Written.ToArray();
    }
}
