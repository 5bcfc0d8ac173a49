using SimGraph.Http.Access;
using SimGraph.Http.Routing;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Fanout.Health;

namespace SimGraph.Http.Endpoints;

/// <summary>Health and status of a read replica, served from memory.</summary>
internal sealed class FollowerEndpoints(ReadReplica replica, RequestGate gate)
{
    public IEnumerable<HttpRoute> Routes =>
    [
        new("GET", "/health/live", LiveAsync) { Role = AccessRole.None, IsUrgent = true },
        new("GET", "/health/ready", ReadyAsync) { Role = AccessRole.None, IsUrgent = true },
        new("GET", "/status", StatusAsync) { Role = AccessRole.Operate, IsUrgent = true },
    ];

    private Task LiveAsync(HttpCall call) =>
        NodeEndpoints.HealthAsync(call, replica.Completion.IsCompleted ? ["the read replica has ended"] : []);

    private Task ReadyAsync(HttpCall call)
    {
        var reasons = new List<string>();
        if (replica.Completion.IsCompleted)
        {
            reasons.Add("the read replica has ended");
        }
        else if (replica.Status is { Health: ReplicaHealth.None } status)
        {
            reasons.Add(status.Conflict ?? status.Obstacle ?? "no member has answered the read replica yet");
        }
        else if (replica.Status.Health == ReplicaHealth.Unhealthy)
        {
            reasons.Add("the read replica has been out of contact with its source member for too long");
        }
        else if (replica.Status.Applied.Index == 0)
        {
            reasons.Add("the read replica has no copy of the state yet");
        }

        if (gate.IsClosed)
        {
            reasons.Add("the read replica is stopping");
        }

        return NodeEndpoints.HealthAsync(call, reasons);
    }

    private Task StatusAsync(HttpCall call)
    {
        ReadReplicaStatus status = replica.Status;
        return call.RespondAsync(200, writer =>
        {
            writer.WriteString("role", "read-replica");
            writer.WriteNumber("applied", status.Applied.Index);
            writer.WriteNumber("known", status.Known);
            writer.WriteString("source", status.Source.ToString());
            writer.WriteString("health", HealthName(status.Health));
            writer.WriteNumber("source-changes", status.SourceChanges);
        });
    }

    private static string HealthName(ReplicaHealth health) => health switch
    {
        ReplicaHealth.Healthy => "healthy",
        ReplicaHealth.Degraded => "degraded",
        ReplicaHealth.Unhealthy => "unhealthy",
        _ => "unknown",
    };
}
