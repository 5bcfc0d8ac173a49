using SimGraph.Cluster.Consensus;

namespace SimGraph.Replication.Wire;

/// <summary>
/// Body of a client request of kind Administration: kind u8, node i32, priority u8, address text, and optionally a ticket. A forced
/// change adds 128 to its kind. An older node rejects both as invalid.
/// </summary>
/// <param name="Kind">The requested operation.</param>
/// <param name="Node">The affected node; 0 for Describe and Found.</param>
/// <param name="Priority">The priority of a new member.</param>
/// <param name="Address">The address of a new or moved member; empty otherwise.</param>
internal readonly record struct AdministrationRequest(AdministrationKind Kind, int Node, byte Priority = 0, string Address = "")
{
    private const byte ForcedFlag = 128;

    /// <inheritdoc cref="MembershipChange.IsForced"/>
    public bool IsForced { get; init; }

    /// <summary>Null in the requests of older clients, which a leader accepts however late they are.</summary>
    public ChangeTicket? Ticket { get; init; }

    public static AdministrationRequest Founding => new(AdministrationKind.Found, 0);

    public static bool OrdersFounding(ReadOnlySpan<byte> body) => body.SequenceEqual(Founding.Encode());

    /// <exception cref="ProtocolException">Not an administration request.</exception>
    public static AdministrationRequest Decode(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body, "administration request");
        byte first = reader.ReadByte();
        int kind = first & ~ForcedFlag;
        int node = reader.ReadInt32();
        byte priority = reader.ReadByte();
        string address = reader.ReadText(Membership.AddressBytesMax);
        ChangeTicket? ticket = reader.Remaining > 0 ? ChangeTicket.Decode(reader.ReadRest()) : null;
        bool isChange = kind is > (byte)AdministrationKind.Describe and <= (byte)AdministrationKind.Move;
        if (isChange ? node < 1 : !(kind == (byte)AdministrationKind.Describe && node == 0) && !OrdersFounding(body))
        {
            throw new ProtocolException($"administration request: kind {first} of node {node}; nodes are numbered from 1");
        }

        return new AdministrationRequest((AdministrationKind)kind, node, priority, address)
        {
            IsForced = first >= ForcedFlag,
            Ticket = ticket,
        };
    }

    public byte[] Encode()
    {
        var writer = new FrameWriter();
        writer.WriteByte((byte)((byte)Kind | (IsForced ? ForcedFlag : 0)));
        writer.WriteInt32(Node);
        writer.WriteByte(Priority);
        writer.WriteText(Address);
        writer.WriteBytes(Ticket?.Encode() ?? []);
        return writer.Written.ToArray();
    }
}
