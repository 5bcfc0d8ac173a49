using SimGraph.Replication;
using SimGraph.Replication.StateMachine;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Cluster.Workloads.Clients;

/// <summary>
/// Compares the acknowledgements that clients receive with those they requested. A write that a leader has only accepted may be lost, so
/// the history treats it as unknown. But if the position in its response is committed, that entry must be this write.
/// </summary>
internal sealed class AcceptedWrites(World world)
{
    private readonly List<(ulong Session, ulong Request, LogPosition Position)> _accepted = [];
    private readonly Dictionary<LogPosition, (ulong Session, ulong Request)> _committed = [];
    private readonly HashSet<(ulong Session, ulong Request)> _acknowledgedByAll = [];
    private readonly Dictionary<ulong, (ulong Request, ulong Index)> _newest = [];
    private readonly Dictionary<(ulong Term, ulong Session), (ulong Index, TimeSpan At)> _discarded = [];

    /// <summary>Records that a node acknowledges a committed entry at the level <c>All</c>.</summary>
    public void AcknowledgedByAll(LogPosition position)
    {
        if (_committed.TryGetValue(position, out (ulong Session, ulong Request) write))
        {
            _acknowledgedByAll.Add(write);
        }
    }

    /// <summary>Checks the response that a client has received to a write.</summary>
    /// <param name="write">Identifies the write in the log.</param>
    /// <param name="promised">The level that results from the request and the default of the nodes.</param>
    /// <param name="acceptedAt">The position in the leader's log, if the write was only accepted.</param>
    public void Answered((ulong Session, ulong Request) write, WriteAcknowledgement promised, LogPosition? acceptedAt)
    {
        if (acceptedAt is { } position)
        {
            _accepted.Add((write.Session, write.Request, position));
            world.Count("client.writes-accepted");
        }

        if (promised == WriteAcknowledgement.All ? !_acknowledgedByAll.Contains(write)
            : promised == WriteAcknowledgement.Quorum && acceptedAt is not null)
        {
            world.Fail(
                ViolationClass.Safety, "acknowledgement.weaker-than-requested",
                $"request {write.Request} of session {write.Session} was answered before it was acknowledged by {promised}");
        }
    }

    public void Committed(LogPosition position, ulong session, ulong request)
    {
        _committed.Add(position, (session, request));
        if (request > _newest.GetValueOrDefault(session).Request)
        {
            _newest[session] = (request, position.Index);
        }
    }

    /// <summary>The workload's commands all succeed. So if a session's newest request changes nothing, the session has ended.</summary>
    public void AppliedByLeader(ulong term, LogEntry entry, ReplicatedStateMachine state)
    {
        if (state.LastChange is null && _committed.TryGetValue(new(entry.Index, entry.Term), out (ulong Session, ulong Request) write)
            && _newest[write.Session].Index == entry.Index)
        {
            _discarded.TryAdd((term, write.Session), (entry.Index, world.Now));
        }
    }

    /// <summary>A leader that knows of a session's end must report it. Otherwise the client's writes would be lost silently.</summary>
    public void CheckSession((ulong Session, ulong Request) write, LogPosition acceptedAt, TimeSpan calledAt)
    {
        if (_discarded.TryGetValue((acceptedAt.Term, write.Session), out (ulong Index, TimeSpan At) earlier) && earlier.At < calledAt)
        {
            world.Fail(
                ViolationClass.Safety, "acknowledgement.of-an-ended-session",
                $"the leader of term {acceptedAt.Term} accepted request {write.Request} of session {write.Session}, which it will never "
                    + $"apply: before the call, it had discarded entry {earlier.Index} because that session had ended");
        }
    }

    /// <summary>Checks every accepted write against the committed log. Call it after the last commit.</summary>
    public void Audit(ulong newest)
    {
        foreach ((ulong session, ulong request, LogPosition position) in _accepted)
        {
            if (_committed.TryGetValue(position, out (ulong Session, ulong Request) there))
            {
                if (there != (session, request))
                {
                    world.Fail(
                        ViolationClass.Safety,
                        "acknowledgement.names-another-entry",
                        $"request {request} of session {session} was accepted at entry {position.Index} of term {position.Term}, where "
                            + $"request {there.Request} of session {there.Session} is committed");
                }
            }
            else if (position.Index <= newest)
            {
                world.Count("client.accepted-writes-lost");
            }
        }
    }
}
