namespace SimGraph.Replication.Wire;

/// <summary>The answer to one request.</summary>
/// <param name="Id">The request's number.</param>
/// <param name="Status">The outcome of the request.</param>
/// <param name="Body">See <see cref="ResponseStatus"/>.</param>
internal readonly record struct ClientResponse(ulong Id, ResponseStatus Status, ReadOnlyMemory<byte> Body) : IFramePayload
{
    public const int HeaderLength = sizeof(ulong) + 1;

    /// <summary>The bit of the status that says that an index follows.</summary>
    private const byte HasIndex = 0x80;

    /// <summary>
    /// The index of a command's entry, or one that includes all writes that were acknowledged before a query; 0 if the node names none.
    /// </summary>
    public ulong Index { get; init; }

    public FrameKind Kind => FrameKind.ClientResponse;

    public int Length => HeaderLength + (Index > 0 ? sizeof(ulong) : 0) + Body.Length;

    /// <summary>Decodes; the body is a copy.</summary>
    /// <exception cref="ProtocolException">Not a response.</exception>
    public static ClientResponse Decode(ReadOnlySpan<byte> payload)
    {
        var reader = new WireReader(payload, "client response");
        ulong id = reader.ReadUInt64();
        byte flagged = reader.ReadByte();
        int status = flagged & ~HasIndex;
        if (status is < (byte)ResponseStatus.Done or > (byte)ResponseStatus.Outdated)
        {
            throw new ProtocolException($"client response: unknown status {status}");
        }

        ulong index = flagged >= HasIndex ? reader.ReadUInt64() : 0;
        return new ClientResponse(id, (ResponseStatus)status, reader.ReadRest().ToArray()) { Index = index };
    }

    public void WriteTo(FrameWriter writer)
    {
        writer.WriteUInt64(Id);
        writer.WriteByte((byte)((byte)Status | (Index > 0 ? HasIndex : 0)));
        if (Index > 0)
        {
            writer.WriteUInt64(Index);
        }

        writer.WriteBytes(Body.Span);
    }
}
