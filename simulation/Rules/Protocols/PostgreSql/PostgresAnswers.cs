using SimGraph.Rules.Calls;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Protocols.PostgreSql;

/// <summary>Decodes what a PostgreSQL server sends: one message for the result of each statement.</summary>
internal sealed class PostgresAnswers(List<ProtocolMessage> messages, List<PostgresRequests.Batch> batches)
{
    private const int RowsMax = 10;
    private const int ColumnsMax = 30;
    private readonly List<string> _rows = [];
    private readonly List<string> _namedRows = [];
    private int _batch;
    private int _answers;
    private long _rowCount;
    private bool _isNo;

    /// <summary>Whether the values of rows are decoded. Most of the time goes into searching them for secrets.</summary>
    public bool ShowsRows { get; init; } = true;

    /// <summary>Whether a result also lists its rows with the names of their columns. Only a trace shows that.</summary>
    public bool ShowsDetail { get; init; } = true;

    /// <summary>The request that is being answered. The statements of a simple query all belong to one request.</summary>
    private PostgresRequests.Request? Request => batches.ElementAtOrDefault(_batch)?.Requests is { Count: > 0 } requests
        ? requests[Math.Min(_answers, requests.Count - 1)]
        : null;

    public void Read(ref ByteReader reader)
    {
        while (reader.HasMore)
        {
            char type = (char)reader.Number(1);
            var body = new ByteReader(reader.Take(reader.Number(4) - 4));
            if (!reader.IsCut)
            {
                Read(type, ref body, reader.Position);
            }
        }
    }

    private static string Text(ref ByteReader reader) => MessageText.Decode(reader.Until(0));

    private void Read(char type, ref ByteReader body, int end)
    {
        switch (type)
        {
            case 'T' or 'n':
                ReadColumns(ref body);
                break;
            case 'D':
                ReadRow(ref body);
                break;
            case 'C' or 'I' or 's':
                Complete(end, Text(ref body));
                break;
            case 'E':
                ReadError(ref body, end);
                break;
            case 'Z':
                BecomeReady(end);
                break;
            case 'R' when body.Number(4) != 0:
                messages.Add(new ProtocolMessage(false, end, "authentication step") { IsRoutine = true });
                break;
            case 'A':
                body.Take(4);
                messages.Add(new ProtocolMessage(false, end, MessageText.Line($"NOTIFY {Text(ref body)}: {Text(ref body)}")));
                break;
            case 'd':
                messages.Add(new ProtocolMessage(false, end, $"COPY data, {MessageText.Count(body.Rest.Length, "byte")}"));
                break;
        }
    }

    private void ReadColumns(ref ByteReader body)
    {
        var columns = new List<(string, long)>();
        for (long count = Math.Min(body.Number(2), ColumnsMax); count > 0 && !body.IsCut; count--)
        {
            string name = Text(ref body);
            body.Take(6);
            columns.Add((name, body.Number(4)));
            body.Take(8);
        }

        bool wasAsked = batches.ElementAtOrDefault(_batch)?.Described.Count > 0;
        (wasAsked ? batches[_batch].Described.Dequeue() : Request?.Statement)?.Columns = columns;
    }

    // One column, whose length of -1 means null, or whose value is false or zero, as text or binary.
    private static bool IsSingleNo(ReadOnlySpan<byte> row) => row switch
    {
        [0, 1, 0xFF, 0xFF, 0xFF, 0xFF] or [0, 1, 0, 0, 0, 1, (byte)'f' or (byte)'0'] => true,
        [0, 1, _, _, _, _, _, ..] => !row[6..].ContainsAnyExcept((byte)0),
        _ => false,
    };

    private void ReadRow(ref ByteReader body)
    {
        if (++_rowCount > RowsMax || !ShowsRows || Request is not { } request)
        {
            return;
        }

        _isNo = IsSingleNo(body.Rest);
        List<string> names = request.Statement.Columns.ConvertAll(static column => column.Name);
        Predicate<string?> isHidden = request.Hidden.HiddenAmong(names);
        var values = new List<string>();
        for (long count = Math.Min(body.Number(2), ColumnsMax); values.Count < count && !body.IsCut;)
        {
            (string? name, long type) = request.Statement.Columns.ElementAtOrDefault(values.Count);
            values.Add(PostgresValue.Read(ref body, type, PostgresValue.IsBinary(request.Formats, values.Count), isHidden(name)));
        }

        values = request.Hidden.HideRow(names, values);
        _rows.Add(values.Count == 1 ? values[0] : $"({string.Join(", ", values)})");
        if (ShowsDetail)
        {
            _namedRows.Add(string.Join(", ", values.Select((value, i) => i < names.Count ? $"{names[i]} = {value}" : value)));
        }
    }

    private void Complete(int end, string tag)
    {
        bool isQuery = tag.Length == 0 || tag.StartsWith("SELECT", StringComparison.Ordinal);
        string rows = MessageText.Count(_rowCount, "row") + (_rows.Count > 0 ? $": {string.Join(", ", _rows)}" : null)
            + (_rowCount > _rows.Count ? ", ..." : null);

        // The tag of an insertion has an obsolete number, which is always 0, before the number of rows.
        tag = tag.Replace("INSERT 0 ", "INSERT ", StringComparison.Ordinal);
        Answer(new ProtocolMessage(false, end, MessageText.Line(isQuery ? rows : _rowCount > 0 ? $"{tag}, {rows}" : tag, 120))
        {
            IsRoutine = tag == "BEGIN" || (Request is { } request && messages[request.Position].IsRoutine),
            Detail = MessageText.Lines(string.Join('\n', _namedRows)),
            AnswersNo = _rowCount == 1 && _isNo,
            HasNoRows = isQuery ? _rowCount == 0 : tag.EndsWith(" 0", StringComparison.Ordinal),
        });
    }

    private void ReadError(ref ByteReader body, int end)
    {
        var fields = new Dictionary<long, string>();
        while (body.HasMore)
        {
            fields[body.Number(1)] = Text(ref body);
        }

        // The message and the detail may quote values of the statement.
        bool hasSecrets = Request is { Hidden.Scope: not SecretScope.None };
        string message = fields.GetValueOrDefault('M', string.Empty);
        string text = $"{fields.GetValueOrDefault('S')} {fields.GetValueOrDefault('C')}: {(hasSecrets ? message.Split('"')[0] : message)}";
        string detail = hasSecrets ? string.Empty : MessageText.Lines(fields.GetValueOrDefault('D', string.Empty));
        string? state = fields.GetValueOrDefault('C');
        Answer(new ProtocolMessage(false, end, MessageText.Line(text)) { IsError = true, SqlState = state, Detail = detail });
    }

    private void BecomeReady(int end)
    {
        if (_answers == 0)
        {
            Answer(new ProtocolMessage(false, end, "ready") { IsRoutine = true });
        }

        // A driver returns a result only when this message arrives.
        messages[^1] = messages[^1] with { End = end };
        (_batch, _answers) = (_batch + 1, 0);
    }

    private void Answer(ProtocolMessage answer)
    {
        messages.Add(answer with { IsAnswer = Request is not null, Request = Request?.Position ?? -1 });
        _rows.Clear();
        _namedRows.Clear();
        (_rowCount, _answers) = (0, _answers + 1);
    }
}
