using SimGraph.Hosting.Model.Servers;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace;
using static SimGraph.Tests.Messages.Conversation;
using static System.FormattableString;

namespace SimGraph.Tests.Reports;

/// <summary>Builds the trace of machines that use HTTP or SQL. Each event takes a millisecond, and causes the next one.</summary>
internal sealed class StoryTrace
{
    private readonly List<TraceRecord> _events = [];
    private readonly List<(string Client, string Server)> _connections = [];
    private TimeSpan _now;

    public void Wait(int seconds) => _now += TimeSpan.FromSeconds(seconds);

    /// <summary>Returns the number of the event.</summary>
    public long Add(string machine, TraceKind kind, long first = 0, long second = 0, string? text = null, bool isInSameStep = false)
    {
        long number = _events.Count + 1;
        long step = isInSameStep ? _events[^1].Step : number;
        _now += TimeSpan.FromMilliseconds(isInSameStep ? 0 : 1);
        _events.Add(new TraceRecord(number, number - 1, _now, step, machine, null, kind, first, second, text));
        return number;
    }

    public int Connect(string client, string server)
    {
        _connections.Add((client, server));
        Add(client, TraceKind.Connect, _connections.Count, 80, $"{server}:80");
        Add(client, TraceKind.Connected, _connections.Count);
        return _connections.Count;
    }

    public void Request(int connection, string line) => Send(connection, isFromServer: false, $"{line} HTTP/1.1\r\nHost: any\r\n\r\n");

    public void Answer(int connection, string body = "") =>
        Send(connection, isFromServer: true, Invariant($"HTTP/1.1 200 OK\r\nContent-Length: {body.Length}\r\n\r\n{body}"));

    public void Call(int connection, string line, string body = "")
    {
        Request(connection, line);
        Answer(connection, body);
    }

    /// <summary>Opens a session of PostgreSQL on the machine <c>db</c>.</summary>
    public int Session(string client)
    {
        int connection = Connect(client, "db");
        Send(connection, isFromServer: false, Hex("00000010 00030000") + "user\0a\0\0");
        Send(connection, isFromServer: true, Pg('Z', "I"));
        return connection;
    }

    /// <summary>Executes a statement. Without a tag, it has no answer yet.</summary>
    public void Sql(int connection, string statement, string? tag = null, (string Column, string Value)? row = null)
    {
        Send(connection, isFromServer: false, Pg('Q', $"{statement}\0"));
        if (tag is not null)
        {
            Complete(connection, tag, row);
        }
    }

    public void Complete(int connection, string tag, (string Column, string Value)? row = null)
    {
        string rows = row is not var (column, value) ? string.Empty
            : Pg('T', $"\0\u0001{column}{new string('\0', 19)}") + Pg('D', $"\0\u0001{Number(value.Length, 4)}{value}");
        Send(connection, isFromServer: true, rows + Pg('C', $"{tag}\0") + Pg('Z', "I"));
    }

    /// <summary>Adds requests that name the value 17, and outscore everything else.</summary>
    public void Distract()
    {
        int connection = Connect("me", "web");
        foreach (char letter in "abcdefghijklmnopqrst")
        {
            Call(connection, $"POST /{letter}/order/17");
        }
    }

    /// <summary>Resets a connection when its server is about to answer.</summary>
    public long Reset(int connection)
    {
        (string client, string server) = _connections[connection - 1];
        long fault = Add(server, TraceKind.Fault, (long)NetworkFault.Reset, connection, "network.reset");
        Add(client, TraceKind.Reset, connection);
        return fault;
    }

    public RecordedRun Fail(string message, ViolationClass violationClass = ViolationClass.Safety)
    {
        long number = Add("world", TraceKind.Violation, (long)violationClass, text: $"a.check: {message}");
        return new RecordedRun("a run", _events, new Violation(violationClass, "a.check", message, number, _events[^1].At))
        {
            Repeat = "simgraph repro 1",
            Protocols = ServerProtocols.All,
        };
    }

    private void Send(int connection, bool isFromServer, string bytes)
    {
        (string client, string server) = _connections[connection - 1];
        Add(isFromServer ? server : client, TraceKind.Send, connection, bytes.Length);
        _events[^1] = _events[^1] with { Payload = bytes, IsFromServer = isFromServer };
        Add(isFromServer ? client : server, TraceKind.Deliver, connection, bytes.Length);
    }
}
