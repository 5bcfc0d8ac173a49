using SimGraph.Hosting.Model.Servers;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace;
using static System.FormattableString;

namespace SimGraph.Tests.Reports;

/// <summary>Builds the trace of machines that use HTTP. Each event takes a millisecond, and causes the next one.</summary>
internal sealed class StoryTrace
{
    private readonly List<TraceRecord> _events = [];
    private readonly List<(string Client, string Server)> _connections = [];

    /// <summary>Returns the number of the event.</summary>
    public long Add(string machine, TraceKind kind, long first = 0, long second = 0, string? text = null, bool isInSameStep = false)
    {
        long number = _events.Count + 1;
        long step = isInSameStep ? _events[^1].Step : number;
        _events.Add(new TraceRecord(number, number - 1, TimeSpan.FromMilliseconds(number), step, machine, null, kind, first, second, text));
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
            Protocols = Preset.Protocols,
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
