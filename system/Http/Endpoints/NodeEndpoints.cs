using System.Text.Json;
using SimGraph.Cluster.Consensus;
using SimGraph.Http.Access;
using SimGraph.Http.Monitoring;
using SimGraph.Http.Routing;
using SimGraph.Replication.Node;

namespace SimGraph.Http.Endpoints;

/// <summary>Health and status of a node. Served from memory, regardless of the state of the cluster and the disk.</summary>
internal sealed class NodeEndpoints(ReplicaNode node, NodeReadiness readiness)
{
    public IEnumerable<HttpRoute> Routes =>
    [
        new("GET", "/health/live", LiveAsync) { Role = AccessRole.None, IsUrgent = true },
        new("GET", "/health/ready", ReadyAsync) { Role = AccessRole.None, IsUrgent = true },
        new("GET", "/status", StatusAsync) { Role = AccessRole.Operate, IsUrgent = true },
    ];

    private Task LiveAsync(HttpCall call) => HealthAsync(call, node.Completion.IsCompleted ? ["the node has ended"] : []);

    private Task ReadyAsync(HttpCall call) => HealthAsync(call, [.. readiness.Check().Select(static one => one.Reason).OfType<string>()]);

    /// <summary>Responds with 200, or with 503 and the reasons why the process is unhealthy.</summary>
    public static Task HealthAsync(HttpCall call, List<string> reasons) => call.RespondAsync(reasons.Count == 0 ? 200 : 503, writer =>
    {
        writer.WriteBoolean("healthy", reasons.Count == 0);
        writer.WriteStartArray("reasons");
        foreach (string reason in reasons)
        {
            writer.WriteStringValue(reason);
        }

        writer.WriteEndArray();
    });

    private Task StatusAsync(HttpCall call)
    {
        ReplicaStatus status = node.Status;
        return call.RespondAsync(200, writer =>
        {
            writer.WriteNumber("node", status.Self.Value);
            writer.WriteString("role", RoleName(status.Role));
            writer.WriteNumber("term", status.Term);
            WriteNode(writer, "leader", status.Leader);
            writer.WriteNumber("committed", status.CommitIndex);
            writer.WriteNumber("applied", status.AppliedIndex);
            writer.WriteNumber("durable", status.Durable.Index);
            if (status.UncertainTerm > 0)
            {
                writer.WriteNumber("uncertain-term", status.UncertainTerm);
            }

            writer.WriteNumber("nodes", node.Graph?.NodeCount ?? 0);
            writer.WriteNumber("edges", node.Graph?.EdgeCount ?? 0);
            writer.WriteStartArray("followers");
            foreach (FollowerLag follower in status.Followers)
            {
                writer.WriteStartObject();
                writer.WriteNumber("node", follower.Follower.Value);
                writer.WriteNumber("entries-behind", follower.Entries);
                writer.WriteNumber("seconds-behind", follower.Time.TotalSeconds);
                writer.WriteEndObject();
            }

            writer.WriteEndArray();
        });
    }

    private static void WriteNode(Utf8JsonWriter writer, string name, NodeId? id)
    {
        if (id is { } known)
        {
            writer.WriteNumber(name, known.Value);
        }
        else
        {
            writer.WriteNull(name);
        }
    }

    private static string RoleName(ConsensusRole role) => role switch
    {
        ConsensusRole.Leader => "leader",
        ConsensusRole.Follower => "follower",
        _ => "candidate",
    };
}
