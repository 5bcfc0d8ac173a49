using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix.Faults;

/// <summary>Follows what a program has waited for, from machine to machine, until it finds a fault.</summary>
internal sealed class FaultTrail
{
    // How long an undisturbed server may refuse work after its restart, or after an error of its disk.
    private static readonly TimeSpan RecoveryTime = TimeSpan.FromSeconds(10);

    // A wait for the next message begins just after the previous one.
    private static readonly TimeSpan LeadTime = TimeSpan.FromMilliseconds(100);

    private readonly List<ProgramCauses> _visited = [];
    private readonly TimeSpan _since;
    private readonly bool _countsDelays;

    private FaultTrail(TimeSpan since, bool countsDelays) => (_since, _countsDelays) = (since, countsDelays);

    /// <summary>Explains why a wait has not ended, if it is unknown what it waits for.</summary>
    public static FaultMark? OfWait(ProgramCauses program, TimeSpan since) =>
        program.Run.Latest is null ? null : new FaultTrail(since, countsDelays: true) { _visited = { program } }.InProgram(program);

    /// <summary>Explains why a peer has not answered.</summary>
    public static FaultMark? OfCall(ProgramCauses program, PeerCauses peer, TimeSpan since) => program.Run.Latest is null ? null
        : new FaultTrail(since, countsDelays: true).InPeer(program, peer, isAwaited: true) ?? program.DelaySince(since);

    /// <summary>Explains why a server has just answered with an error.</summary>
    public static FaultMark? OfAnswer(ProgramCauses program, Machine server, bool countsDelays) => program.Run.Latest is null ? null
        : new FaultTrail(program.Now - FaultMark.ReactionTime, countsDelays).InServer(program.Run.Of(server));

    /// <summary>Explains why a call to any server may just have failed.</summary>
    public static FaultMark? OfRecentCall(ProgramCauses program) => (
        from peer in program.Peers
        let since = program.Now - FaultMark.ReactionTime
        where peer.IsCalled
        select peer.Outage ?? peer.Error?.Since(since) ?? (peer.TrafficAt >= since ? OfAnswer(program, peer.Machine, false) : null))
        .FirstOrDefault(static cause => cause is not null);

    /// <summary>Explains why nothing listens on a port.</summary>
    public static FaultMark? OfRefusal(ProgramCauses program, Machine server)
    {
        ProgramCauses other = program.Run.Of(server);
        return other.EndedBy ?? (other.HasListened ? null : other.RestartedBy) ?? OfAnswer(program, server, !other.HasListened);
    }

    private static FaultMark? Recovery(ProgramCauses server, FaultMark? damage) => damage is null ? null
        : damage.Since(server.Now - RecoveryTime) ?? (server.DelaySince(server.Now - RecoveryTime) is null ? null
            : damage.Since(server.Now - FaultMark.Lifetime));

    // In a database or a broker, clients wait for the locks and messages of other clients.
    private static bool DependsOn(ProgramCauses program, PeerCauses peer) =>
        peer.IsCalled || (program.Results is null && peer.Machine != peer.Machine.World.Harness);

    private FaultMark? InServer(ProgramCauses server)
    {
        if (_visited.Contains(server))
        {
            return null;
        }

        _visited.Add(server);
        return server.EndedBy ?? Recovery(server, server.LocalError) ?? Recovery(server, server.RestartedBy)
            ?? server.Peers.Find(peer => DependsOn(server, peer) && peer.Outage is not null)?.Outage ?? InProgram(server);
    }

    private FaultMark? InProgram(ProgramCauses program)
    {
        FaultMark? cause = program.LocalError?.Since(_since) ?? (_countsDelays ? program.DelaySince(_since) : null);
        for (int i = 0; cause is null && i < program.Peers.Count; i++)
        {
            PeerCauses peer = program.Peers[i];
            bool mayHoldLock = !peer.IsCalled && DependsOn(program, peer) && peer.Connections.Count > 0;
            bool isAwaited = mayHoldLock || peer.TrafficAt >= _since - LeadTime
                || peer.Connections.Exists(static connection => connection.WaitingSince is not null);
            cause = _countsDelays || peer.IsCalled ? InPeer(program, peer, isAwaited) : null;
        }

        return cause;
    }

    private FaultMark? InPeer(ProgramCauses program, PeerCauses peer, bool isAwaited)
    {
        FaultMark? cause = (DependsOn(program, peer) ? peer.Error?.Since(_since) : null)
            ?? (_countsDelays ? OnConnections(program, peer, isAwaited) : null);
        if (cause is null && isAwaited)
        {
            ProgramCauses other = program.Run.Of(peer.Machine);
            cause = DependsOn(program, peer) ? InServer(other) : other.DelaySince(_since);
        }

        return cause is null ? null : cause with { Peer = peer.Machine };
    }

    private FaultMark? OnConnections(ProgramCauses program, PeerCauses peer, bool isAwaited)
    {
        foreach (ConnectionCauses connection in peer.Connections)
        {
            connection.RecordDelays();

            // An idle connection that died long ago matters only to a server that keeps its locks.
            if (connection.Silence is { } fault && (fault.At >= _since || connection.IsInUse || (isAwaited && program.Results is null)))
            {
                return fault;
            }
        }

        return peer.Delays.Explain(_since, program.Now);
    }
}
