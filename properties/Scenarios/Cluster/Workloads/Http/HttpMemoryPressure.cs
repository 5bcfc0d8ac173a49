using SimGraph.Http;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Budgets;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>
/// Stands in for the large requests of other clients, which would be too slow to simulate. From time to time it takes nearly all memory of
/// a service, so that requests are refused at any of their steps. It does the same to a node's port, where large requests then wait.
/// </summary>
internal static class HttpMemoryPressure
{
    public static Task FillServiceAsync(IPlatform platform, HttpService service, CancellationToken stop)
    {
        Random random = platform.Random.Get("memory-pressure");
        return RepeatAsync(
            platform, random, () => Fill(random.Next(3) == 0 ? service.StreamMemory : service.Memory, 64L << random.Next(12)), stop);
    }

    public static Task FillPortAsync(IPlatform platform, ClusterNode member, ReplicaNode node, CancellationToken stop)
    {
        return RepeatAsync(platform, platform.Random.Get("port-memory-pressure"), FillPort, stop);

        List<MemoryLease> FillPort()
        {
            member.OverloadedAt = member.Machine.World.Now;
            return node.ClientMemory is { } budget ? Fill(budget, 64) : [];
        }
    }

    /// <summary>Call it when no request is in progress.</summary>
    public static void RequireReturned(Machine machine, HttpService service)
    {
        if (service.Memory.Used + service.StreamMemory.Used is not 0 and long used)
        {
            machine.World.Fail(ViolationClass.Leak, "http.memory-kept", $"{machine.Name} serves no request, and has {used} bytes reserved");
        }
    }

    /// <summary>Call it when the node has stopped.</summary>
    public static void RequireReturned(Machine machine, ReplicaNode node)
    {
        if (node.ClientMemory is { Used: not 0 and long used })
        {
            machine.World.Fail(ViolationClass.Leak, "http.memory-kept", $"{machine.Name} has stopped, and its port holds {used} bytes");
        }
    }

    private static async Task RepeatAsync(IPlatform platform, Random random, Func<List<MemoryLease>> fill, CancellationToken stop)
    {
        while (true)
        {
            await platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(random.Next(1, 2_000)), stop);
            List<MemoryLease> leases = fill();
            try
            {
                await platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(random.Next(1, 300)), stop);
            }
            finally
            {
                leases.ForEach(static lease => lease.Dispose());
            }
        }
    }

    // A lease must leave a multiple of its size free, so ever smaller ones are needed.
    private static List<MemoryLease> Fill(MemoryBudget budget, long leaseBytesMin)
    {
        List<MemoryLease> leases = [];
        long bytes = budget.LeaseBytesMax;
        while (bytes >= leaseBytesMin)
        {
            leases.Add(budget.Open());
            bytes = leases[^1].TryReserve(bytes) ? bytes : bytes / 2;
        }

        return leases;
    }
}
