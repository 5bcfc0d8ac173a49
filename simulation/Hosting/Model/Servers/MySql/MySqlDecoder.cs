using SimGraph.Hosting.Model.Calls;
using SimGraph.Simulation.Trace.Messages;
using static SimGraph.Hosting.Model.Servers.MySql.MySqlPackets;

namespace SimGraph.Hosting.Model.Servers.MySql;

/// <summary>Decodes the commands of a connection, each followed by its results. It may receive a command again, with its answer.</summary>
internal sealed class MySqlDecoder
{
    private const int PreparedMax = 4096;

    private readonly Dictionary<long, MySqlStatement> _prepared = [];

    // With TLS, the answers that number the statements are unknown. A new number then belongs to one of these.
    private readonly List<MySqlStatement> _unnumbered = [];

    /// <summary>Those that both ends have, as far as they are known.</summary>
    public long Capabilities { get; set; } = uint.MaxValue;

    public (string User, string Database)? Login { get; private set; }

    /// <summary>Adds the messages, and returns the executed statements with the positions of theirs.</summary>
    public List<(int Position, MySqlStatement Statement)> Read(ref ByteReader client, ref ByteReader server, List<ProtocolMessage> messages)
    {
        List<(int, MySqlStatement)> executed = [];
        while (client.Rest is [_, _, _, var sequence, ..] && (Login is null || (Capabilities & Compression) == 0))
        {
            var body = new ByteReader(client.Packet());
            if (sequence != 0 && Login is not null)
            {
                messages.Add(new ProtocolMessage(true, client.Position, "more data") { IsRoutine = true });
                continue;
            }

            long command = Login is null ? ChangeUser : body.Number(1);
            Login ??= ReadLogin(ref body);
            (string text, MySqlStatement? statement) = ReadCommand(command, ref body);
            bool isRoutine = command is not (Query or Execute or Fetch) || statement!.IsRoutine;
            executed.AddRange(isRoutine ? [] : [(messages.Count, statement!)]);
            (string line, string detail) = (MessageText.Line(text), MessageText.Lines(text));
            messages.Add(new ProtocolMessage(true, client.Position, line + (client.IsCut ? " (incomplete)" : null))
            {
                IsRoutine = isRoutine, IsCut = client.IsCut, Detail = detail == line ? string.Empty : detail,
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
        Capabilities &= body.LittleEndian(sizeof(int));
        body.Take(LoginHeadBytes - sizeof(int));
        string user = MessageText.Decode(body.Until(0));
        body.Field();
        return (user, (Capabilities & WithDatabase) != 0 ? MessageText.Decode(body.Until(0)) : string.Empty);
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
                return (statement.Sql, statement);
            case Prepare:
                statement = new MySqlStatement(body.Rest);
                _unnumbered.AddRange(_unnumbered.Count == PreparedMax || _unnumbered.Exists(IsSame) ? [] : [statement]);
                return ($"prepare {statement.Sql}", statement);
            case Execute:
                statement = Find(body.LittleEndian(4));
                body.Take(5);
                return (statement.Bind(ref body, hasAttributes && body.HasMore ? body.Length() : statement.ParameterCount, hasAttributes),
                    statement);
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
        if (_prepared.Count > PreparedMax)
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

        if (command == Prepare && server.Rest is [_, _, _, _, Ok, ..])
        {
            ReadPrepared(statement!, ref server);
            Add(new ProtocolMessage(false, server.Position, "OK"));
            return;
        }

        string[] shapes = SqlText.ShapesOf(statement?.Sql ?? string.Empty);
        for (int i = 0; MySqlResult.Read(ref server, statement?.Columns ?? [], command == Fetch) is var result && !server.IsCut; i++)
        {
            string verb = shapes.ElementAtOrDefault(i)?.Split(' ')[0].ToUpperInvariant() ?? string.Empty;
            Add(result.ToMessage(server.Position, verb, isBinary: command != Query, statement is { HasSecrets: true }));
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

    private void ReadPrepared(MySqlStatement statement, ref ByteReader server)
    {
        var head = new ByteReader(server.Packet());
        head.Take(1);
        (long number, long columns, long parameters) = (head.LittleEndian(4), head.LittleEndian(2), head.LittleEndian(2));
        Remember(number, statement);
        MySqlResult.ReadColumns(ref server, parameters);
        MySqlResult.ReadSeparator(ref server);
        statement.Columns = MySqlResult.ReadColumns(ref server, columns);
        MySqlResult.ReadSeparator(ref server);
    }
}
