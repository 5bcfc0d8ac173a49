using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Trace.Messages;
using static SimGraph.Rules.Protocols.MySql.MySqlPackets;

namespace SimGraph.Rules.Protocols.MySql;

/// <summary>Decodes the commands of a connection, each followed by its results. It may receive a command again, with its answer.</summary>
internal sealed class MySqlDecoder
{
    private readonly Dictionary<long, MySqlStatement> _prepared = [];

    // With TLS, the answers that number the statements are unknown. A new number then belongs to one of these.
    private readonly List<MySqlStatement> _unnumbered = [];

    /// <summary>Those that both ends have, as far as they are known.</summary>
    public long Capabilities { get; set; } = uint.MaxValue;

    /// <summary>Is called when prepared statements are forgotten.</summary>
    public Action<CoverageGap> NoteGap { get; init; } = NotedGaps.Add;

    public (string User, string Database)? Login { get; private set; }

    /// <summary>Adds the messages, and returns the executed statements with the positions of theirs.</summary>
    public List<(int Position, MySqlStatement Statement)> Read(ref ByteReader client, ref ByteReader server, List<ProtocolMessage> messages)
    {
        List<(int, MySqlStatement)> executed = [];
        bool continuesFile = false;
        while (client.Rest is [_, _, _, var sequence, ..] && (Login is null || (Capabilities & Compression) == 0))
        {
            var body = new ByteReader(client.Packet());
            bool isData = sequence != 0 || continuesFile;

            // The numbers of a file's packets start again at 0. An empty packet ends it.
            continuesFile = sequence == byte.MaxValue && body.HasMore;
            if (Login is null ? client.IsCut : isData)
            {
                messages.Add(new ProtocolMessage(true, client.Position, "more data") { IsRoutine = true });
                continue;
            }

            long command = Login is null ? ChangeUser : body.Number(1);
            if (command == ChangeUser && !client.IsCut)
            {
                Login = ReadLogin(ref body);
            }

            (string text, MySqlStatement? statement) = ReadCommand(command, ref body);
            bool isRoutine = command is not (Query or Execute or BulkExecute or Fetch) || statement!.IsRoutine;
            executed.AddRange(isRoutine ? [] : [(messages.Count, statement!)]);
            (string line, string detail) = (MessageText.Line(text), MessageText.Lines(text));
            messages.Add(new ProtocolMessage(true, client.Position, line + (client.IsCut ? " (incomplete)" : null))
            {
                IsRoutine = isRoutine, IsCut = client.IsCut, Detail = detail == line ? string.Empty : detail,
                NullParameters = command == Execute ? statement!.NullParameters : 0,
            });
            if (command is not (Quit or LongData or CloseStatement))
            {
                ReadAnswers(command, statement, ref server, messages);
            }
        }

        return executed;
    }

    private (string, string) ReadLogin(ref ByteReader body)
    {
        // A change of the user has no head, and always names a database.
        if (Login is null)
        {
            Capabilities &= body.LittleEndian(sizeof(int));
            body.Take(LoginHeadBytes - sizeof(int));
        }

        bool hasDatabase = Login is not null || (Capabilities & WithDatabase) != 0;
        string user = MessageText.Decode(body.Until(0));
        body.Field();
        return (user, hasDatabase ? MessageText.Decode(body.Until(0)) : string.Empty);
    }

    private (string Text, MySqlStatement? Statement) ReadCommand(long command, ref ByteReader body)
    {
        bool hasAttributes = (Capabilities & QueryAttributes) != 0;
        MySqlStatement statement;
        switch (command)
        {
            case Query:
                (long attributes, _) = hasAttributes ? (body.Length(), body.Length()) : default;
                new MySqlStatement([]).Bind(ref body, attributes, hasNames: true);
                statement = new MySqlStatement(body.Rest);
                return (statement.Text, statement);
            case Prepare:
                statement = new MySqlStatement(body.Rest);
                if (!_unnumbered.Exists(IsSame) && CheckLimits.PreparedStatements.Allows(_unnumbered.Count + 1, NoteGap))
                {
                    _unnumbered.Add(statement);
                }

                return ($"prepare {statement.Text}", statement);
            case Execute:
                statement = Find(body.LittleEndian(4));
                body.Take(5);
                return (statement.Bind(ref body, hasAttributes && body.HasMore ? body.Length() : statement.ParameterCount, hasAttributes),
                    statement);
            case BulkExecute:
                statement = Find(body.LittleEndian(4));
                return (statement.Text, statement);
            case ResetStatement:
                Find(body.LittleEndian(4)).LongParameters.Clear();
                return ("reset a statement", null);
            case Fetch:
                return ("FETCH", Find(body.LittleEndian(4)));
            case LongData:
                Find(body.LittleEndian(4)).LongParameters.Add(body.LittleEndian(2));
                return ("send a parameter", null);
            case CloseStatement:
                _prepared.Remove(body.LittleEndian(4));
                return ("close a statement", null);
            case ChangeUser or ResetConnection:
                _prepared.Clear();
                _unnumbered.Clear();
                return ("start a session", null);
            case UseDatabase:
                return ($"USE {MessageText.Decode(body.Rest)}", null);
            default:
                return (command switch { Quit => "disconnect", Ping => "ping", _ => $"command {command}" }, null);
        }

        bool IsSame(MySqlStatement other) => other.Sql == statement.Sql;
    }

    // A guess between several statements could show a secret as the parameter of another one.
    private MySqlStatement Find(long number)
    {
        if (!_prepared.ContainsKey(number) && _unnumbered is [var only])
        {
            Remember(number, only);
        }

        return _prepared.GetValueOrDefault(number) ?? new MySqlStatement("EXECUTE a prepared statement"u8);
    }

    private void Remember(long number, MySqlStatement statement)
    {
        if (!CheckLimits.PreparedStatements.Allows(_prepared.Count, NoteGap))
        {
            _prepared.Clear();
        }

        // In MariaDB, the highest number means the latest statement.
        _prepared[number] = _prepared[uint.MaxValue] = statement;
        _unnumbered.Clear();
    }

    private void ReadAnswers(long command, MySqlStatement? statement, ref ByteReader server, List<ProtocolMessage> messages)
    {
        int request = messages.Count - 1;
        while (command == ChangeUser && server.Rest is [_, _, _, _, not (Ok or Error), ..])
        {
            server.Packet();
            messages.Add(new ProtocolMessage(false, server.Position, "authentication step") { IsRoutine = true });
        }

        if (server.Rest is [_, _, _, _, not Error, ..] && TryReadOtherThanResult(command, statement, ref server))
        {
            if (!server.IsCut)
            {
                Add(new ProtocolMessage(false, server.Position, "OK"));
            }

            return;
        }

        string[] shapes = SqlText.ShapesOf(statement?.Sql ?? string.Empty);
        for (int i = 0; MySqlResult.Read(ref server, statement?.Columns ?? [], command == Fetch) is var result && !server.IsCut; i++)
        {
            string verb = shapes.ElementAtOrDefault(i)?.Split(' ')[0].ToUpperInvariant() ?? string.Empty;
            Add(result.ToMessage(server.Position, verb, isBinary: command != Query, statement?.Hidden ?? SqlSecrets.None));
            statement?.Columns = result.Columns is [] ? statement.Columns : result.Columns;
            statement?.LongParameters.Clear();
            if (!result.HasSuccessor)
            {
                break;
            }
        }

        void Add(ProtocolMessage answer) =>
            messages.Add(answer with { IsAnswer = true, Request = request, IsRoutine = messages[request].IsRoutine && !answer.IsError });
    }

    private bool TryReadOtherThanResult(long command, MySqlStatement? statement, ref ByteReader server)
    {
        switch (command)
        {
            case Prepare:
                ReadPrepared(statement!, ref server);
                return true;
            case Statistics:
                server.Packet();
                return true;
            case ListFields:
                MySqlResult.Read(ref server, [], hasOnlyRows: true);
                return true;
            default:
                return false;
        }
    }

    private void ReadPrepared(MySqlStatement statement, ref ByteReader server)
    {
        const int ReservedAndWarningsBytes = 3;
        var head = new ByteReader(server.Packet());
        if (server.IsCut)
        {
            return;
        }

        head.Take(1);
        Remember(head.LittleEndian(4), statement);
        long columns = head.LittleEndian(2);
        statement.ParameterCount = (int)head.LittleEndian(2);
        head.Take(ReservedAndWarningsBytes);

        // A further zero means that the client has asked for no descriptions.
        if (head.Rest is not [0])
        {
            ReadDescriptions(ref server, statement.ParameterCount);
            statement.Columns = ReadDescriptions(ref server, columns);
        }
    }

    // The separator may not have arrived yet, so only the capability shows whether the answer is complete.
    private List<(string Name, int Type)> ReadDescriptions(ref ByteReader server, long count)
    {
        List<(string Name, int Type)> columns = MySqlResult.ReadColumns(ref server, count);
        if (count > 0 && MySqlResult.ReadSeparator(ref server).IsEmpty && (Capabilities & NoSeparators) == 0)
        {
            server.Packet();
        }

        return columns;
    }
}
