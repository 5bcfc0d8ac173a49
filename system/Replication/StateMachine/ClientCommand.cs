using System.Buffers;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.StateMachine;

/// <summary>
/// Payload of a log entry of kind Command. Encoded as: version u8, kind u8; for a write also session u64, request u64 and the graph
/// command.
/// </summary>
public readonly struct ClientCommand
{
    private const byte Version = 1;

    // An older leader appends such a command as an ordinary entry, in which every replica takes it for malformed.
    private const byte UnboundedVersion = 2;

    private ClientCommand(ClientCommandKind kind, ulong session, ulong request, ReadOnlyMemory<byte> graphCommand)
    {
        Kind = kind;
        Session = session;
        Request = request;
        GraphCommand = graphCommand;
    }

    /// <summary>Opens a session. Its id is the index of the log entry.</summary>
    public static ClientCommand OpenSession { get; } = new(ClientCommandKind.OpenSession, 0, 0, default);

    public ClientCommandKind Kind { get; }

    /// <summary>The session of a write.</summary>
    public ulong Session { get; }

    /// <summary>The number of a write in its session; at least 1.</summary>
    public ulong Request { get; }

    /// <summary>
    /// The encoded <see cref="Storage.Graph.GraphCommand"/> of a write. It is decoded only when it is applied, and may be malformed.
    /// </summary>
    public ReadOnlyMemory<byte> GraphCommand { get; }

    /// <summary>Whether a write that only deletes a node may reach any number of edges. It needs an entry of its own kind.</summary>
    internal bool IsUnbounded { get; init; }

    /// <summary>Applies a graph command.</summary>
    /// <param name="session">An open session.</param>
    /// <param name="request">
    /// At least 1, and increases within the session. A session has one request in progress at a time, so a lower number that arrives later
    /// is refused.
    /// </param>
    /// <param name="graphCommand">The encoded command.</param>
    public static ClientCommand Write(ulong session, ulong request, ReadOnlyMemory<byte> graphCommand)
    {
        ArgumentOutOfRangeException.ThrowIfZero(session);
        ArgumentOutOfRangeException.ThrowIfZero(request);
        return new ClientCommand(ClientCommandKind.Write, session, request, graphCommand);
    }

    /// <summary>Reads a command; its graph command is a slice of the source.</summary>
    /// <exception cref="FormatException">The bytes are not a valid command.</exception>
    public static ClientCommand Decode(ReadOnlyMemory<byte> source)
    {
        CanonicalReader reader = new(source.Span, names: null);
        byte version = reader.ReadByte();
        if (version is not (Version or UnboundedVersion))
        {
            reader.Fail("the version of the client command is unknown");
        }

        switch ((ClientCommandKind)reader.ReadByte())
        {
            case ClientCommandKind.OpenSession when version == Version:
                reader.Finish();
                return OpenSession;
            case ClientCommandKind.Write:
                ulong session = reader.ReadUInt64();
                ulong request = reader.ReadUInt64();
                if (session == 0 || request == 0)
                {
                    reader.Fail("sessions and requests are numbered from 1");
                }

                return new ClientCommand(ClientCommandKind.Write, session, request, source[^reader.Remaining..])
                {
                    IsUnbounded = version == UnboundedVersion,
                };
            default:
                reader.Fail("the kind of the client command is unknown");
                return default;
        }
    }

    public void Encode(IBufferWriter<byte> target)
    {
        CanonicalWriter writer = new(target);
        writer.WriteByte(IsUnbounded ? UnboundedVersion : Version);
        writer.WriteByte((byte)Kind);
        if (Kind == ClientCommandKind.Write)
        {
            writer.WriteUInt64(Session);
            writer.WriteUInt64(Request);
            writer.WriteRaw(GraphCommand.Span);
        }

        writer.Complete();
    }

    /// <summary>The kind of the log entry for an encoded command.</summary>
    internal static LogEntryKind EntryKindOf(ReadOnlySpan<byte> encoded) =>
        encoded is [UnboundedVersion, ..] ? LogEntryKind.UnboundedCommand : LogEntryKind.Command;
}
