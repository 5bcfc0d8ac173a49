using System.Text;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Protocols.PostgreSql;

/// <summary>Decodes what a client of PostgreSQL sends after its startup message: one message for each statement that it executes.</summary>
/// <param name="messages">Receives the messages. Its last element is the startup message.</param>
internal sealed class PostgresRequests(List<ProtocolMessage> messages)
{
    private const int ParametersMax = 100;
    private static readonly Statement Unknown = new(new PostgresSql("(unknown statement)", static sql => sql));
    private readonly Dictionary<string, (string Text, Request Request)> _portals = new(StringComparer.Ordinal);
    private (string Text, Request Request)? _unexecuted;

    /// <summary>The groups of requests after each of which the server reports that it is ready. The first one is the startup.</summary>
    public List<Batch> Batches { get; } = [new() { Requests = { new Request(messages.Count - 1, Unknown, []) } }, new()];

    /// <summary>The prepared statements of the connection, by their names.</summary>
    public Dictionary<string, Statement> Statements { get; init; } = new(StringComparer.Ordinal);

    public PostgresTexts Texts { get => field ??= new(static sql => sql); init; }

    // A parameter whose length is -1 is null.
    private static ReadOnlySpan<byte> NullLength => [0xFF, 0xFF, 0xFF, 0xFF];

    public void Read(ref ByteReader reader)
    {
        while (reader.HasMore)
        {
            char type = (char)reader.Number(1);
            var body = new ByteReader(reader.Take(reader.Number(4) - 4));
            Read(type, ref body, reader.Position, reader.IsCut);
        }

        if (_unexecuted is var (text, request))
        {
            Add(reader.Position, $"{text} (incomplete)", request);
        }
    }

    private static string Text(ref ByteReader reader) => MessageText.Decode(reader.Until(0));

    private void Read(char type, ref ByteReader body, int end, bool isCut)
    {
        switch (type)
        {
            case 'Q':
                Prepare(ReadStatement(ref body));
                if (!isCut)
                {
                    Batches[^1].Described.Enqueue(Execute(end, _unexecuted!.Value));
                    Batches.Add(new Batch());
                }

                break;
            case 'P':
                Parse(ref body);
                break;
            case 'B':
                Bind(ref body);
                break;
            case 'D':
                Batches[^1].Described.Enqueue(body.Number(1) == 'S'
                    ? Statements.GetValueOrDefault(Text(ref body), Unknown)
                    : _portals.GetValueOrDefault(Text(ref body)).Request?.Statement ?? Unknown);
                break;
            case 'E' when !isCut && _portals.TryGetValue(Text(ref body), out (string, Request) portal):
                Execute(end, portal);
                break;
            case 'S' when !isCut:
                Synchronize(end);
                break;
            case 'p' or 'X':
                messages.Add(new ProtocolMessage(true, end, type == 'p' ? "authenticate" : "disconnect") { IsRoutine = true });
                break;
            case 'd':
                messages.Add(new ProtocolMessage(true, end, $"COPY data, {MessageText.Count(body.Rest.Length, "byte")}"));
                break;
        }
    }

    private Statement ReadStatement(ref ByteReader body) => new(Texts.Statements.Get(Encoding.UTF8.GetString(body.Until(0))));

    private void Parse(ref ByteReader body)
    {
        string name = Text(ref body);
        Statement statement = ReadStatement(ref body);
        for (long count = body.Number(2); count > 0 && !body.IsCut; count--)
        {
            statement.Types.Add(body.Number(4));
        }

        Prepare(Statements[name] = statement);
    }

    private void Prepare(Statement statement) => _unexecuted = (statement.Sql.Text, new Request(-1, statement, []));

    private void Bind(ref ByteReader body)
    {
        string portal = Text(ref body);
        Statement statement = Statements.GetValueOrDefault(Text(ref body), Unknown);
        List<bool> formats = PostgresValue.ReadFormats(ref body);
        ReadOnlySpan<byte> parameters = body.Rest;
        var values = new List<string>();
        int nulls = 0;
        for (long count = body.Number(2); values.Count < count && !body.IsCut;)
        {
            bool isBinary = PostgresValue.IsBinary(formats, values.Count);
            long type = statement.Types.ElementAtOrDefault(values.Count);
            bool isSecret = values.Count >= ParametersMax || statement.Sql.Hidden.HidesParameter(values.Count);
            nulls += body.Rest.StartsWith(NullLength) ? 1 : 0;
            values.Add(PostgresValue.Read(ref body, type, isBinary, isSecret));
        }

        SqlSecrets hidden = statement.Sql.Bind(values);
        byte[] sent = [.. parameters[..^body.Rest.Length]];
        List<bool> binaryColumns = PostgresValue.ReadFormats(ref body);
        var request = new Request(-1, statement, binaryColumns) { Hidden = hidden, Parameters = sent, NullParameters = nulls };
        _unexecuted = _portals[portal] = (hidden.Text, request);
    }

    private Statement Execute(int end, (string Text, Request Request) portal)
    {
        Add(end, portal.Text, portal.Request, portal.Request.Statement.Sql.IsRoutine);
        return portal.Request.Statement;
    }

    private void Synchronize(int end)
    {
        if (_unexecuted is var (text, request))
        {
            Add(end, $"prepare {text}", request, isRoutine: true);
        }
        else if (Batches[^1].Requests.Count == 0)
        {
            Add(end, "sync", new Request(-1, Unknown, []), isRoutine: true);
        }

        // The server commits and answers only when this message arrives.
        messages[^1] = messages[^1] with { End = end };
        Batches.Add(new Batch());
    }

    private void Add(int end, string text, Request request, bool isRoutine = false)
    {
        _unexecuted = null;
        Batches[^1].Requests.Add(request with { Position = messages.Count });
        (string line, string detail) = Texts.Lines.Get(text);
        messages.Add(new ProtocolMessage(true, end, line)
        {
            IsRoutine = isRoutine,
            NullParameters = request.NullParameters,
            Detail = detail == line ? string.Empty : detail,
        });
    }

    /// <summary>A statement as it was parsed.</summary>
    internal sealed class Statement(PostgresSql sql)
    {
        public PostgresSql Sql => sql;

        /// <summary>The types of its parameters.</summary>
        public List<long> Types { get; } = [];

        /// <summary>The columns of its result. The server describes those of a prepared statement only once.</summary>
        public List<(string Name, long Type)> Columns { get; set; } = [];
    }

    /// <summary>An execution of a statement: the position of its message, and which columns are binary.</summary>
    internal sealed record Request(int Position, Statement Statement, List<bool> Formats)
    {
        /// <summary>The secrets of the statement with its parameters.</summary>
        public SqlSecrets Hidden { get; init; } = Statement.Sql.Hidden;

        /// <summary>The bytes of its parameters, with their secrets. Not for output.</summary>
        public byte[] Parameters { get; init; } = [];

        public int NullParameters { get; init; }

        /// <summary>Whether another request executes the same statement with the same values.</summary>
        public bool IsRepeatedBy(Request other) =>
            Statement.Sql.IsSameAs(other.Statement.Sql) && Parameters.SequenceEqual(other.Parameters);
    }

    /// <summary>The requests up to a Sync message, and the statements that the server was asked to describe.</summary>
    internal sealed class Batch
    {
        public List<Request> Requests { get; } = [];

        public Queue<Statement> Described { get; } = [];
    }
}
