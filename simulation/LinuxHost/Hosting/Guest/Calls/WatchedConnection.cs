// The protocol is recognized by the first bytes, however the server was started. A Conversation then divides the connection into calls;
// for AMQP, BrokerCalls does.

using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Posix.Faults;
using SimGraph.Posix.Sockets;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Hosting.Guest.Calls;

/// <summary>A connection that a program has opened. Its first bytes select the class that divides it into calls.</summary>
internal sealed class WatchedConnection(CallClient client, Machine server, int port) : IConnectionTap
{
    private readonly List<SimulatedConnection> _held = [];
    private SimulatedConnection? _clientEnd;
    private ClientLibrary? _library;
    private RoundTrips? _roundTrips;
    private BrokerCalls? _broker;
    private RunningCall? _locking;

    // A pool lends a connection to any host. Other clients belong to one, but may send from threads that they share.
    private HostLife? _host = client.Watch?.Host.Value;

    public CallClient Client => client;

    public SimulatedConnection ClientEnd => _clientEnd!;

    public SimulatedConnection ServerEnd => ClientEnd.Outgoing.Receiver;

    public bool IsOpen => _clientEnd is { IsOpen: true, IsPeerOpen: true };

    /// <summary>Whether a logged call waits for its answer.</summary>
    public bool IsBusy => IsOpen && (_broker?.IsBusy ?? _roundTrips!.IsBusy);

    /// <summary>Whether the client has sent the latest bytes.</summary>
    public bool AwaitsAnswer { get; private set; }

    public (Machine Machine, int Port) Server => (server, port);

    /// <summary>Null for a broker.</summary>
    public CallProtocol? Protocol => _roundTrips?.Conversation.Protocol;

    public bool IsInTransaction => _roundTrips is { Conversation.IsInTransaction: true };

    /// <summary>Whether the server has granted a lock of the session. An attempt may also be answered with false or 0.</summary>
    public bool HoldsLock => _locking?.Call is { IsError: false, Answer: not null, AnswersNo: false };

    private bool IsLocal => server == client.Program.Machine;

    private string ServerName => IsLocal ? "localhost" : server.Name;

    public bool Holds(SimulatedConnection receiver) => _held.Contains(receiver);

    public void OnPlaintext(byte[] plaintext) => _roundTrips?.OnPlaintext(plaintext);

    public bool Intercepts(SimulatedConnection sender, ReadOnlySpan<byte> bytes)
    {
        client.Watch?.Contacting?.Invoke(server);
        AwaitsAnswer = !sender.IsServer;
        if (_clientEnd is null && !sender.IsServer)
        {
            Open(sender, bytes.ToArray());
        }

        return _broker?.Intercepts(sender, bytes) ?? _roundTrips?.Intercepts(sender, bytes) ?? false;
    }

    /// <summary>See <see cref="CallClient.Begin"/>.</summary>
    public RunningCall Begin(ObservedCall call, ReadOnlySpan<byte> first, bool mayFailLater = false)
    {
        if (Protocol is { IsPipelined: false })
        {
            _host = client.Watch?.Host.Value;
        }

        var running = new RunningCall(client.Program.Machine, call with { Server = ServerName })
        {
            Server = IsLocal ? null : server,
            Host = call.IsDelivery() ? null : _host,
            Connection = ClientEnd.Id,
            MayFailLater = mayFailLater,
            Head = first[..Math.Min(first.Length, ConnectionTurns.HeadBytes)].ToArray(),
        };
        client.Begin(running, _library);
        if (call.Protocol.IsSql && client.Watch is not null)
        {
            bool? takesLock = Caller.Unsimulated(() =>
                call.Statements.Select(static sql => sql.Facts.TakesLock).LastOrDefault(static one => one.HasValue));
            _locking = takesLock is null ? _locking : takesLock.Value ? running : null;
        }

        return running;
    }

    /// <summary>
    /// Lets the server release what it keeps for a host that has ended. An idle connection stays open, because the next host may find it
    /// in a static pool.
    /// </summary>
    public void OnEndOf(HostLife host)
    {
        bool mayHoldLock = HoldsLock || _locking is { Call.Answer: null };
        if (_host == host && (IsInTransaction || mayHoldLock || Holds(ServerEnd) || Protocol?.Role is null or ServerRole.Cache))
        {
            ClientEnd.Outgoing.Lose([]);
        }
    }

    /// <summary>Reports a login to a database. It may block.</summary>
    public void OnSession(CallProtocol protocol, DatabaseLogin login) => client.Watch?.OnSession(protocol, server, port, login);

    /// <summary>Charges a gap to the owner of a call, or else to that of the current traffic.</summary>
    public void AddGap(Func<string, CoverageGap> gap, RunningCall? call) => client.Watch?.AddGap(call, () => gap(ServerName));

    /// <summary>Called when the error is sent. Its fault then explains the exceptions that follow.</summary>
    public void OnRefusing(RunningCall call) => (ClientEnd.Socket as TcpSocket)?.Causes!.OnRefused(call.Mark);

    /// <summary>Keeps an end from reading until the fault of a call ends. Timeouts in the meantime have that cause.</summary>
    public void Hold(RunningCall call, SimulatedConnection receiver)
    {
        FaultMark fault = client.Report(call)!;
        DelayLog delays = client.Program.Causes.PeerOf(server).Delays;
        delays.Begin(fault, server.World.Now);
        _held.Add(receiver);
        call.Hold(Resume);

        void Resume()
        {
            // The receiver is woken between steps.
            if (Caller.Process is { } process)
            {
                process.StartTimer(TimeSpan.Zero, Resume);
                return;
            }

            delays.End(fault.Kind, server.World.Now);
            _held.Remove(receiver);
            receiver.Socket?.OnChanged();
        }
    }

    private void Open(SimulatedConnection clientEnd, byte[] first)
    {
        _host?.Continue();
        _clientEnd = clientEnd;
        _library = clientEnd.Socket is TcpSocket { Opener: { } opener } ? client.Watch?.LibraryOf(opener) : null;
        if (BrokerCalls.Recognizes(first))
        {
            _broker = new BrokerCalls(this);
        }
        else
        {
            Conversation conversation = Caller.Unsimulated(() => ServerProtocols.ConversationOf(first) ?? TurnConversation.Of(first));
            conversation.IsEncrypted = conversation.AsksForTls(first);
            _roundTrips = new RoundTrips(this, conversation);
        }

        client.Watch?.Add(this);
    }
}
