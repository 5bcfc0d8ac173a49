using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Protocols.PostgreSql;
using SimGraph.Simulation.Trace.Messages;

// A transient error must leave the server as the real one does. So the server is asked to execute a portal that does not exist, just before
// the statement. It aborts the transaction, releases its locks and skips the rest of the batch; only the text of its error is replaced.

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>A connection to PostgreSQL. A refused call gets a deadlock or a serialization failure.</summary>
internal sealed class PostgresConversation : Conversation
{
    private const string Deadlock = "C40P01\0Mdeadlock detected";
    private const string ConcurrentUpdate = "C40001\0Mcould not serialize access due to concurrent update";
    private const string Dependencies = "C40001\0Mcould not serialize access due to read/write dependencies among transactions";

    private readonly Dictionary<string, PostgresRequests.Statement> _prepared = new(StringComparer.Ordinal);
    private readonly PostgresTexts _texts = new(Shorten);
    private Transaction _transaction;
    private bool _isInTransaction;

    // The statement that has got an injected serialization failure in this transaction.
    private PostgresRequests.Request? _conflicting;

    // The COPY whose data the server awaits.
    private Statement? _copy;

    public static CallProtocol Traits { get; } = new("PostgreSQL", ServerRole.Database) { IsSql = true };

    /// <summary>Is called when prepared statements are forgotten.</summary>
    public Action<CoverageGap> NoteGap { get; init; } = NotedGaps.Add;

    public override CallProtocol Protocol => Traits;

    public override bool IsInTransaction => _isInTransaction;

    public override bool CanFailAfterFirstWrite => !IsEncrypted;

    public override ReadOnlySpan<byte> ImplicitCommit => [(byte)'S', 0, 0, 0, 4];

    private static ReadOnlySpan<byte> TlsRequest => [0, 0, 0, 8, 4, 210, 22, 47];

    public override bool Recognizes(ReadOnlySpan<byte> first) => new PostgresProtocol().Read(first, []) is not null;

    public override (string User, string Database)? SessionIn(ReadOnlySpan<byte> request)
    {
        if (request is not [0, 0, _, _, 0, 3, _, _, .. var body])
        {
            return null;
        }

        string[][] settings = [.. MessageText.Decode(body).Split('\0').Chunk(2)];
        return Find("user") is { } user ? (user, Find("database") ?? user) : null;

        string? Find(string name) => Array.Find(settings, pair => pair[0] == name)?[^1];
    }

    public override bool IsComplete(ReadOnlySpan<byte> request) => !(HasStatements(request) || IsCopyData(request))
        || (PostgresFrames.In(request) is [.., ('Q' or 'S' or 'H' or 'c' or 'f', _, var end)] && end == request.Length);

    public override int? EndOfAnswer(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        // The server is ready after each simple query and each Sync, unless it waits for the data of a COPY.
        int expected = HasStatements(request) ? PostgresFrames.In(request).Count(static frame => frame.Type is 'Q' or 'S') : 0;
        int ready = PostgresFrames.In(answer).Count(static frame => frame.Type is 'Z' or 'G' or 'W');
        return IsEncrypted || ready >= (IsCopyData(request) ? 1 : expected) ? answer.Length : null;
    }

    public override ObservedCall? Describe(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        if (IsCopyData(request))
        {
            return DescribeData(_copy!, answer);
        }

        Statement[] all = Decode(request, answer, out List<ProtocolMessage> messages);

        // Entity Framework ignores some errors of its savepoints, so they are calls, although reports omit them.
        Statement[] own = Array.FindAll(all, one => !messages[one.Position].IsRoutine || Has(one.Shape, "SAVEPOINT "));
        SqlStatement[] shapes = [.. own.SelectMany(static one => one.Parts)];
        bool hasVictim = !IsEncrypted && FindVictim(all) is not null;
        return own is [] ? null : Combine(own.Select(static one => one.Name), messages, [.. own.Select(static one => one.Position)]) with
        {
            Statements = shapes,
            Writes = Array.Exists(own, static one => one.Sql.MayWrite),
            IsInTransaction = _isInTransaction,
            HasImplicitCommit = !IsEncrypted && !_isInTransaction && request.EndsWith(ImplicitCommit) && ReadsAndWrites(shapes),
            Faults = CallFault.OfRoundTrip(hasVictim),
            HidesWrites = !IsEncrypted && !hasVictim && FunctionCallsIn(all) is not [],
        };
    }

    public override void OnAnswered(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        Statement[] statements = Decode(request, answer, out _, showsRows: false);
        _copy = statements is [.., var last] && Has(last.Shape, " FROM STDIN") ? last : null;
        _transaction = statements.Aggregate(_transaction, static (state, next) => state.After(next.Shape));
        if (IsEncrypted)
        {
            _isInTransaction = statements.SelectMany(static one => one.Parts).Aggregate(_isInTransaction, Transactions.IsOpenAfter);
        }
        else if (request.SequenceEqual(TlsRequest))
        {
            IsEncrypted = answer is [(byte)'S'];
        }
        else if (PostgresFrames.In(answer).Exists(static frame => frame.Type == 'W'))
        {
            // Replication is a stream in both directions.
            Obstacle = CallGaps.Undecoded;
        }
        else if (PostgresFrames.In(answer).FindLast(static frame => frame.Type == 'Z').End is > 0 and var end)
        {
            char status = (char)answer[end - 1];
            _isInTransaction = status != 'I';
            _transaction = _isInTransaction ? _transaction with { HasFailed = status == 'E' } : default;
            _conflicting = _isInTransaction ? _conflicting : null;
        }

        if (!CheckLimits.PreparedStatements.Allows(_prepared.Count, NoteGap))
        {
            _prepared.Clear();
        }
    }

    public override byte[] MakeFail(ReadOnlySpan<byte> request)
    {
        if (VictimOf(request) is not var (start, end, _))
        {
            return [.. request];
        }

        // A COMMIT that fails also ends its transaction.
        return request[start] == 'Q' ? [.. request[..start], .. PostgresFrames.Create('Q', "ROLLBACK\0"), .. request[end..]]
            : [.. request[..start], .. PostgresFrames.Create('E', "injected fault\0\0\0\0\0"), .. request[start..]];
    }

    public override byte[] Refuse(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        if (VictimOf(request) is not var (victim, _, error))
        {
            return [.. answer];
        }

        _conflicting = error == Deadlock ? _conflicting : ExecutionOfVictim(request);
        char replaced = request[victim] == 'Q' ? 'C' : 'E';
        (_, int start, int end) = PostgresFrames.In(answer).FindLast(frame => frame.Type == replaced);
        return end == 0 ? [.. answer]
            : [.. answer[..start], .. PostgresFrames.Create('E', $"SERROR\0VERROR\0{error}\0\0"), .. answer[end..]];
    }

    // ROLLBACK TO SAVEPOINT keeps the snapshot of the transaction, so the same statement meets the same conflict again.
    public override bool DependsOnRefusal(ReadOnlySpan<byte> request) =>
        _conflicting is not null && ExecutionOfVictim(request) is { } next && _conflicting.IsRepeatedBy(next);

    public override IWriteProbe? ProbeWrites(ReadOnlySpan<byte> request)
    {
        List<Statement> calls = FunctionCallsIn(Decode(request, [], out _));
        return PostgresWriteProbe.Around(request, calls[0].Execution.Start, calls[^1].Execution.End);
    }

    protected override string TextOf(ProtocolMessage request) => request.Detail is [] ? request.Text : _texts.Calls.Get(request.Detail);

    // The startup, the authentication, the data of a COPY and the records of TLS have none.
    private static bool HasStatements(ReadOnlySpan<byte> request) => request is [var type, 0, ..] && "QPBCDE"u8.Contains(type);

    private static string Shorten(string sql) => sql == "BEGIN TRANSACTION ISOLATION LEVEL READ COMMITTED" ? "BEGIN" : SqlText.Shorten(sql);

    private static bool Has(SqlStatement shape, string words) => shape.Text.Contains(words, StringComparison.OrdinalIgnoreCase);

    // Whether a batch may write what it has read before. A plain change checks its condition again under a lock.
    private static bool ReadsAndWrites(SqlStatement[] batch) => Array.Exists(batch, static sql => sql.Facts.MayWrite)
        && Array.Exists(batch, static sql => sql.Facts is { HasSelect: true } or { Verb: "CALL" or "DO" or "MERGE" });

    private bool IsCopyData(ReadOnlySpan<byte> request) => _copy is not null && request is [(byte)'d' or (byte)'c' or (byte)'f', ..];

    // The data is a round trip of its own. Outside a transaction, its answer reports the commit.
    private ObservedCall DescribeData(Statement copy, ReadOnlySpan<byte> answer)
    {
        string name = $"the data of {copy.Name}";
        Decode(PostgresFrames.Create('Q', $"{name}\0"), answer, out List<ProtocolMessage> messages);
        return Combine([name], messages, [0]) with
        {
            Statements = copy.Parts,
            Writes = true,
            IsInTransaction = _isInTransaction,
            Faults = CallFault.OfRoundTrip(canBeRefused: false),
        };
    }

    private Statement[] Decode(
        ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer, out List<ProtocolMessage> messages, bool showsRows = true)
    {
        var requests = new PostgresRequests(messages = []) { Statements = _prepared, Texts = _texts };
        var reader = new ByteReader(HasStatements(request) ? request : []);
        requests.Read(ref reader);
        List<PostgresRequests.Batch> batches = requests.Batches[1..];
        reader = new ByteReader(IsEncrypted ? [] : answer);
        new PostgresAnswers(messages, batches) { ShowsRows = showsRows, ShowsDetail = false }.Read(ref reader);
        List<(char Type, int Start, int End)> executions = PostgresFrames.In(request).FindAll(static frame => frame.Type is 'E' or 'Q');
        List<Statement> statements = [];
        int start = 0;
        foreach (PostgresRequests.Request next in batches.SelectMany(static batch => batch.Requests))
        {
            int end = messages[next.Position].End;
            statements.Add(new(next, executions.Find(frame => frame.Start >= start && frame.End <= end)));
            start = end;
        }

        return [.. statements];
    }

    private (int Start, int End, string Error)? VictimOf(ReadOnlySpan<byte> request)
    {
        Statement[] statements = Decode(request, [], out _);
        if (FindVictim(statements) is { } victim)
        {
            return victim;
        }

        return FunctionCallsIn(statements) is [var first, ..] ? (first.Execution.Start, first.Execution.End, Deadlock) : null;
    }

    private PostgresRequests.Request? ExecutionOfVictim(ReadOnlySpan<byte> request)
    {
        Statement[] statements = Decode(request, [], out _);
        if (FindVictim(statements) is not var (start, end, _))
        {
            return null;
        }

        return statements.First(one => (one.Execution.Start, one.Execution.End) == (start, end)).Request;
    }

    private List<Statement> FunctionCallsIn(Statement[] statements) =>
        _transaction.HasFailed ? [] : [.. statements.Where(static one => one.Execution.Type == 'E' && one.Shape.Facts.CallsFunction)];

    /// <summary>Returns the message that executes the first statement which other transactions could make fail.</summary>
    private (int Start, int End, string Error)? FindVictim(Statement[] statements)
    {
        Transaction state = _transaction;
        foreach (Statement statement in statements)
        {
            (char type, int start, int end) = statement.Execution;
            if (type == (statement.Shape.Facts.Commits ? 'Q' : 'E') && state.ErrorOf(statement.Shape) is { } error)
            {
                return (start, end, error);
            }

            state = state.After(statement.Shape);
        }

        return null;
    }

    private sealed record Statement(PostgresRequests.Request Request, (char Type, int Start, int End) Execution)
    {
        public int Position => Request.Position;

        public PostgresSql Sql => Request.Statement.Sql;

        public string Name => Sql.Name;

        public SqlStatement[] Parts => Sql.Parts;

        public SqlStatement Shape => Sql.Shape;
    }

    private readonly record struct Transaction(bool IsSerializable, bool IsRepeatable, bool HoldsLocks, bool HasFailed)
    {
        public Transaction After(SqlStatement shape) => this with
        {
            IsSerializable = IsSerializable || shape.Facts.Isolation == "SERIALIZABLE",
            IsRepeatable = IsRepeatable || shape.Facts.Isolation == "REPEATABLE READ",
            HoldsLocks = HoldsLocks || shape.Facts.Changes || shape.Facts.LocksRows,
        };

        public string? ErrorOf(SqlStatement shape) => this switch
        {
            { HasFailed: true } => null,
            _ when shape.Facts.LocksRows => IsSerializable || IsRepeatable ? ConcurrentUpdate : Deadlock,
            { IsSerializable: true } when shape.Facts.Changes => Dependencies,
            { IsSerializable: true, HoldsLocks: true } when shape.Facts.Commits || shape.Facts.HasFrom => Dependencies,

            // An insertion waits for unique and foreign keys, but that closes a cycle only if its transaction has other locks.
            { HoldsLocks: true } when shape.Facts.Changes => Deadlock,
            _ => null,
        };
    }
}
