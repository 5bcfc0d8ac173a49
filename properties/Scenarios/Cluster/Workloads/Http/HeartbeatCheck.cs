// A heartbeat tells a client that it has missed nothing. A member can only know that by asking its cluster after the previous line, so the
// heartbeat must include every command that any member had applied by then. The check runs at the server, because a client cannot tell when
// a line was sent.

using System.Text.Json;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>Checks the heartbeats of one member's stream of changes.</summary>
internal sealed class HeartbeatCheck(Machine member, CommittedGraph graph)
{
    private ulong _due;

    /// <summary>Takes the next lines, before they are sent.</summary>
    public void Sends(ReadOnlySpan<byte> lines)
    {
        ReadOnlySpan<byte> first = lines[..lines.IndexOf((byte)'\n')];
        if (!first.Contains((byte)',') && JsonElement.Parse(first).GetProperty("index").GetUInt64() is var index && index < _due)
        {
            member.World.Fail(
                ViolationClass.Safety, "http.stale-heartbeat",
                $"{member.Name}: /changes has a heartbeat with index {index}, although the cluster had applied command {_due} before the "
                    + "previous line");
        }

        _due = graph.ReadCommands() is [.., var newest] ? newest : 0;
    }
}
