using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Properties.Cluster.Checkers;

/// <summary>
/// Checks that clients give up a connection on which a request has timed out. A check of their progress misses this, because TCP usually
/// ends a dead connection before that check's own timeout.
/// </summary>
internal static class SilentConnections
{
    /// <summary>A request that was queued just before the timeout may be written just after it.</summary>
    private static readonly TimeSpan Slack = TimeSpan.FromMilliseconds(20);

    /// <summary>Watches a machine whose clock and tasks have no faults, until the run ends.</summary>
    public static void Watch(Machine client, TimeSpan requestTimeout) =>
        client.World.Trace.Triggers.Listen("send", () => Check(client, requestTimeout), [client]);

    private static void Check(Machine client, TimeSpan requestTimeout)
    {
        foreach (SimulatedConnection connection in client.World.Network.HostOf(client).SnapshotEnds())
        {
            TimeSpan silence = connection.SilenceAtLastWrite;
            if (silence > requestTimeout + Slack)
            {
                client.World.Fail(
                    ViolationClass.Liveness, "liveness.silent-connection-used",
                    $"{client.Name} sends another request on a connection to {connection.RemoteAddress} that has not answered for "
                        + $"{silence.TotalSeconds:0.###} s, although requests time out after {requestTimeout.TotalSeconds:0.###} s");
            }
        }
    }
}
