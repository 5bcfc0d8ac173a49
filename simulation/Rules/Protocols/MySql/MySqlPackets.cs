using System.Text;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Protocols.MySql;

/// <summary>The packets and the basic fields of MySQL's protocol.</summary>
internal static class MySqlPackets
{
    public const int HeaderBytes = 4;
    public const int PayloadMax = 0xFFFFFF;

    /// <summary>The first byte of a server's packet or of a value.</summary>
    public const byte Ok = 0, Null = 0xFB, Eof = 0xFE, Error = 0xFF;

    /// <summary>The first byte of a command.</summary>
    public const byte Quit = 1, UseDatabase = 2, Query = 3, Ping = 14, ChangeUser = 17, Prepare = 22, Execute = 23, LongData = 24,
        CloseStatement = 25, ResetStatement = 26, Fetch = 28, ResetConnection = 31, ListFields = 4, Statistics = 9, BulkExecute = 0xFA;

    /// <summary>A capability.</summary>
    public const int WithDatabase = 1 << 3, Compression = (1 << 5) | (1 << 26), Version41 = 1 << 9, SecureConnection = 1 << 15,
        Tls = 1 << 11, MultipleStatements = 3 << 16, Plugins = 1 << 19, NoSeparators = 1 << 24, QueryAttributes = 1 << 27;

    /// <summary>A bit of the server's status.</summary>
    public const int MoreResults = 8, HasCursor = 64;

    /// <summary>The length of a login before the name of the user. A request for TLS ends there.</summary>
    public const int LoginHeadBytes = 32;

    /// <summary>The code of an error: <c>ER_LOCK_DEADLOCK</c>, <c>ER_XAER_RMFAIL</c> and <c>ER_XA_RBDEADLOCK</c>.</summary>
    public const ushort Deadlock = 1213, WrongXaState = 1399, XaRolledBack = 1614;

    public static byte[] Create(int sequence, ReadOnlySpan<byte> payload) =>
        [.. BitConverter.GetBytes(payload.Length | (sequence << 24)), .. payload];

    /// <summary>Returns a whole answer that is an error.</summary>
    public static byte[] ErrorOf(ushort code, string state, string message) =>
        Create(1, [Error, .. BitConverter.GetBytes(code), .. Encoding.UTF8.GetBytes($"#{state}{message}")]);

    /// <summary>Returns the code if an answer begins with an error.</summary>
    public static int? ErrorIn(ReadOnlySpan<byte> answer) =>
        answer is [_, _, _, 1, Error, var low, var high, ..] ? low | (high << 8) : null;

    /// <summary>Returns the payloads of the complete packets.</summary>
    public static List<byte[]> PayloadsIn(ReadOnlySpan<byte> bytes)
    {
        var reader = new ByteReader(bytes);
        List<byte[]> payloads = [];
        while (reader.HasMore && reader.Packet() is var payload && !reader.IsCut)
        {
            payloads.Add([.. payload]);
        }

        return payloads;
    }

    public static bool IsLogin(ReadOnlySpan<byte> client) => client is [_, _, 0, 1 or 2, _, var flags, ..]
        && ((flags << 8) & Version41) != 0 && client.Length >= HeaderBytes + LoginHeadBytes && !client[14..32].ContainsAnyExcept((byte)0);

    public static bool AsksForTls(ReadOnlySpan<byte> client) => client is [LoginHeadBytes, 0, 0, 1, ..] && IsLogin(client);

    /// <summary>Reads a payload. Of one that takes several packets, it returns the first.</summary>
    public static ReadOnlySpan<byte> Packet(this scoped ref ByteReader reader)
    {
        ReadOnlySpan<byte> payload = reader.Take(reader.LittleEndian(HeaderBytes) & PayloadMax);
        for (int length = payload.Length; length == PayloadMax;)
        {
            length = reader.Take(reader.LittleEndian(HeaderBytes) & PayloadMax).Length;
        }

        return payload;
    }

    /// <summary>Reads a length-encoded integer.</summary>
    public static long Length(this ref ByteReader reader) => reader.Number(1) switch
    {
        Null => 0,
        0xFC => reader.LittleEndian(2),
        0xFD => reader.LittleEndian(3),
        0xFE => reader.LittleEndian(8),
        var small => small,
    };

    /// <summary>Reads a length-encoded string.</summary>
    public static ReadOnlySpan<byte> Field(this scoped ref ByteReader reader) => reader.Take(reader.Length());
}
