using SimGraph.Rules.Calls;
using SimGraph.Simulation.Trace.Messages;
using static SimGraph.Rules.Protocols.MySql.MySqlPackets;

namespace SimGraph.Rules.Protocols.MySql;

/// <summary>The result of one statement: an error, a number of changed rows, or rows.</summary>
internal sealed class MySqlResult
{
    private const int ShownRowsMax = 10, ShownColumnsMax = 30;

    // The packet that replaces it in newer versions is longer.
    private const int OldEofBytes = 5;

    private long _changed, _status;
    private string? _state;

    public string? Failure { get; private set; }

    public List<(string Name, int Type)> Columns { get; private set; } = [];

    public List<byte[]> Rows { get; } = [];

    public bool HasSuccessor => (_status & MoreResults) != 0;

    /// <summary>The result is incomplete if the reader is cut afterwards.</summary>
    /// <param name="reader">The bytes of the server.</param>
    /// <param name="known">The columns, in case the server omits them.</param>
    /// <param name="hasOnlyRows">Whether it continues a cursor.</param>
    public static MySqlResult Read(ref ByteReader reader, List<(string Name, int Type)> known, bool hasOnlyRows = false)
    {
        var result = new MySqlResult { Columns = hasOnlyRows ? known : [] };
        if (!hasOnlyRows && !result.ReadHead(ref reader, known))
        {
            return result;
        }

        for (ReadOnlySpan<byte> row = reader.Packet(); !reader.IsCut; row = reader.Packet())
        {
            if (row is [Error or Eof, ..] and { Length: < PayloadMax })
            {
                result.End(row);
                break;
            }

            result.Rows.Add([.. row]);
        }

        return result;
    }

    public static List<(string Name, int Type)> ReadColumns(ref ByteReader reader, long count)
    {
        const int FieldsBeforeName = 4, UnsignedColumn = 32;
        List<(string, int)> columns = [];
        while (columns.Count < count && reader.Packet() is [.., var type, var flags, _, _, _, _] packet)
        {
            var fields = new ByteReader(packet);
            for (int i = 0; i < FieldsBeforeName; i++)
            {
                fields.Field();
            }

            columns.Add((MessageText.Decode(fields.Field()), type | ((flags & UnsignedColumn) != 0 ? MySqlValue.Unsigned : 0)));
        }

        return columns;
    }

    /// <summary>Reads the packet that follows a list of columns in older versions, if there is one.</summary>
    public static ReadOnlySpan<byte> ReadSeparator(ref ByteReader reader) =>
        reader.Rest is [OldEofBytes, 0, 0, _, Eof, ..] ? reader.Packet() : [];

    /// <summary>Uses the words of PostgreSQL, such as <c>UPDATE 1</c>, which reports understand.</summary>
    public ProtocolMessage ToMessage(int end, string verb, bool isBinary, SqlSecrets hidden)
    {
        if (Failure is not null)
        {
            // The message may quote values of the statement.
            string message = hidden.Scope != SecretScope.None ? Failure.Split('\'', '"')[0] : Failure;
            return new(false, end, MessageText.Line(message)) { IsError = true, SqlState = _state };
        }

        if (Columns is [])
        {
            bool isChange = verb is "INSERT" or "UPDATE" or "DELETE" or "REPLACE";
            return new(false, end, isChange ? $"{verb} {_changed}" : "OK") { HasNoRows = isChange && _changed == 0 };
        }

        List<string>[] rows = [.. Rows.Take(ShownRowsMax).Select(row => Show(row, isBinary, hidden))];
        string list = string.Join(", ", rows.Select(static row => row is [var only] ? only : $"({string.Join(", ", row)})"));
        string text = MessageText.Count(Rows.Count, "row") + (rows is [] ? null : $": {list}{(Rows.Count > rows.Length ? ", ..." : null)}");
        IEnumerable<string> named = rows.Select(row => string.Join(", ", row.Select((value, i) => $"{Columns[i].Name} = {value}")));
        return new(false, end, MessageText.Line(text, 120))
        {
            Detail = MessageText.Lines(string.Join('\n', named)),
            HasNoRows = Rows.Count == 0,
            AnswersNo = Columns is [_] && Rows is [var only] && IsZeroOrNull(only, isBinary),
        };
    }

    // In a binary row, the value follows a zero byte and the bits that mark nulls. A null has no value.
    private static bool IsZeroOrNull(byte[] row, bool isBinary) =>
        isBinary ? row is [_, _, .. var value] && !value.ContainsAnyExcept((byte)0) : row is [1, (byte)'0'] or [Null];

    /// <summary>Returns whether rows follow.</summary>
    private bool ReadHead(ref ByteReader reader, List<(string Name, int Type)> known)
    {
        // The result follows a report of progress, and a request for a local file.
        var head = new ByteReader(reader.Packet());
        while (head.Rest is [Error, 0xFF, 0xFF, ..] or [Null, ..])
        {
            head = new ByteReader(reader.Packet());
        }

        if (head.Rest is [] or [Ok or Eof or Error, ..])
        {
            End(head.Rest);
            return false;
        }

        long count = head.Length();
        Columns = head.Rest is [0] ? known : ReadColumns(ref reader, count);
        return ReadSeparator(ref reader) is not [_, _, _, var status, _] || (status & HasCursor) == 0;
    }

    private void End(ReadOnlySpan<byte> packet)
    {
        var body = new ByteReader(packet);
        if (body.Number(1) == Error)
        {
            long code = body.LittleEndian(2);
            _state = body.Rest is [(byte)'#', ..] ? MessageText.Decode(body.Take(6)[1..]) : null;
            Failure = $"ERROR {code}{(_state is null ? null : $" ({_state})")}: {MessageText.Decode(body.Rest)}";
            return;
        }

        (_changed, _) = packet.Length == OldEofBytes ? (0, body.Number(2)) : (body.Length(), body.Length());
        _status = body.LittleEndian(2);
    }

    private List<string> Show(byte[] row, bool isBinary, SqlSecrets hidden)
    {
        // A binary row begins with a zero byte and two unused bits.
        const int FirstBit = 10;
        var reader = new ByteReader(row);
        ReadOnlySpan<byte> nulls = reader.Take(isBinary ? (FirstBit + Columns.Count + 7) / 8 : 0);
        List<string> values = [], names = Columns.ConvertAll(static column => column.Name);
        Predicate<string?> isHidden = hidden.HiddenAmong(names);
        foreach ((string name, int type) in Columns.Take(ShownColumnsMax))
        {
            bool isSecret = isHidden(name);
            values.Add(MySqlValue.IsNull(nulls, FirstBit + values.Count) ? "NULL"
                : isBinary ? MySqlValue.ReadBinary(ref reader, type, isSecret) : MySqlValue.ReadText(ref reader, type, isSecret));
        }

        return hidden.HideRow(names, values);
    }
}
