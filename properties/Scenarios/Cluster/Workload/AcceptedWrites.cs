using SimGraph.Replication;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Cluster.Workload;

/// <summary>
/// Compares the acknowledgements that clients receive with those they requested. Writes that a leader only accepted may be lost, so the
/// history calls them unknown; but where the entry that the answer named is committed, it must be this very write.
/// </summary>
internal sealed class AcceptedWrites(World world)
{
    private readonly List<(ulong Session, ulong Request, LogPosition Position)> _accepted = [];
    private readonly Dictionary<LogPosition, (ulong Session, ulong Request)> _committed = [];
    private readonly HashSet<(ulong Session, ulong Request)> _acknowledgedByAll = [];

    /// <summary>A node acknowledges a committed entry by all.</summary>
    public void AcknowledgedByAll(LogPosition position)
    {
        if (_committed.TryGetValue(position, out (ulong Session, ulong Request) write))
        {
            _acknowledgedByAll.Add(write);
        }
    }

    /// <summary>A client has received the answer to a write.</summary>
    /// <param name="write">Its name in the log.</param>
    /// <param name="promised">What the request and the configuration of the nodes amount to.</param>
    /// <param name="acceptedAt">Where the leader has it, if that is all that the answer says.</param>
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

    /// <summary>The log has a new committed write.</summary>
    public void Committed(LogPosition position, ulong session, ulong request) => _committed.Add(position, (session, request));

    /// <summary>Looks where every accepted write went, once nothing more is committed.</summary>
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
