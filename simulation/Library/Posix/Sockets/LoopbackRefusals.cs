using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix.Sockets;

/// <summary>
/// Remembers the servers of a run that a client could not reach because they listen only on a loopback address. The client sees an
/// ordinary refusal, so the report of a violation names the cause.
/// </summary>
internal sealed class LoopbackRefusals
{
    private const int HintsMax = 8;

    private readonly List<string> _hints = [];

    /// <param name="client">The machine whose packet no socket has accepted.</param>
    /// <param name="protocol">TCP or UDP.</param>
    /// <param name="sockets">The sockets on the packet's port.</param>
    public void Add(Machine client, string protocol, IEnumerable<HostedSocket> sockets)
    {
        if (sockets.FirstOrDefault(static socket => MachineAddresses.IsLoopback(socket.LocalAddress)) is not { } socket)
        {
            return;
        }

        Machine server = socket.Process.Machine;
        string hint = $"{client.Name} cannot reach {protocol} port {socket.LocalPort} of {server.Name}, which listens only on a loopback "
            + $"address (localhost). To accept other machines, listen on 0.0.0.0:{socket.LocalPort}.";
        if (_hints.Count < HintsMax && !_hints.Contains(hint))
        {
            _hints.Add(hint);
            if (server.World.Trace.IsRecording)
            {
                server.World.Trace.Note(server, "network", hint);
            }
        }
    }

    public RunResult Explain(RunResult result) => result.Violation is { } violation && _hints.Count > 0
        ? result with { Violation = violation.With(SectionKind.Note, _hints) }
        : result;
}
