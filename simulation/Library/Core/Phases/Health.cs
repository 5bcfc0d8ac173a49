// Progress is required if enough healthy machines are all connected to each other and to the client. Raft with pre-votes and a leader that
// checks its quorum promises progress under exactly that condition.

using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Phases;

/// <summary>Reads from the world which machines and links are free of faults now, whatever has caused the faults.</summary>
public static class Health
{
    /// <summary>Whether a machine runs: it is not paused, stopping or starved, and its disk is not failing, full or stalled.</summary>
    public static bool IsHealthy(Machine machine) => FaultOf(machine) is null;

    /// <summary>Whether the link between two machines is not cut, clogged or slow in either direction, and names resolve.</summary>
    public static bool AreConnected(Machine first, Machine second)
    {
        ArgumentNullException.ThrowIfNull(first);
        return first.World.Network is { Names.IsHealthy: true } network
            && network.FaultOfLink(first, second) is null && network.FaultOfLink(second, first) is null;
    }

    /// <summary>Whether a client and more than half of the voters are healthy, and all connected to each other.</summary>
    public static bool HasMajority(Machine client, IReadOnlyList<Machine> voters)
    {
        ArgumentNullException.ThrowIfNull(voters);
        return HasGroup(client, voters, group => group.Count > voters.Count / 2);
    }

    /// <summary>
    /// Whether a client and enough servers are healthy, and all connected to each other. False if one of them reaches a running server that
    /// the client does not reach: that server may be the leader, and has no reason to resign.
    /// </summary>
    /// <param name="client">The machine that needs the servers.</param>
    /// <param name="servers">The candidates. The search is exhaustive, so it suits up to a dozen.</param>
    /// <param name="isEnough">Returns whether a group of servers can serve the client.</param>
    public static bool HasGroup(Machine client, IReadOnlyList<Machine> servers, Func<IReadOnlyList<Machine>, bool> isEnough)
    {
        ArgumentNullException.ThrowIfNull(isEnough);
        Machine[] candidates = [.. servers.Where(server => IsHealthy(server) && AreConnected(client, server))];
        var group = new List<Machine>();
        return IsHealthy(client) && CanComplete(0) && !servers.Any(MayLeadUnreached);

        bool MayLeadUnreached(Machine server) => server is { IsOn: true, IsPaused: false } && !AreConnected(client, server)
            && candidates.Any(candidate => AreConnected(candidate, server));

        bool CanComplete(int first)
        {
            for (int next = first; next < candidates.Length; next++)
            {
                Machine candidate = candidates[next];
                if (group.TrueForAll(member => AreConnected(member, candidate)))
                {
                    group.Add(candidate);
                    if (isEnough(group) || CanComplete(next + 1))
                    {
                        return true;
                    }

                    group.RemoveAt(group.Count - 1);
                }
            }

            return false;
        }
    }

    /// <summary>Whether a process runs, and nothing has held it up since the given time. See <see cref="Disturbances"/>.</summary>
    internal static bool IsUndisturbed(Incarnation process, TimeSpan since, Disturbance least) =>
        process is { IsAlive: true, IsStopping: false, Machine: { IsPaused: false, Clock.DriftsFar: false, Disk.IsFaulty: false } }
        && process.Disturbances.Until(least) < since.Ticks;

    /// <summary>Whether all data between two machines has arrived in time since the given time.</summary>
    internal static bool AreUndisturbed(Machine first, Machine second, TimeSpan since) => AreConnected(first, second)
        && first.World.Network.LinkBetween(first, second).DisturbedUntil < since.Ticks
        && first.World.Network.LinkBetween(second, first).DisturbedUntil < since.Ticks;

    /// <summary>Whether no earlier fault lingers among these machines, in a hanging connect or a half-open connection.</summary>
    internal static bool HaveRecovered(IReadOnlyList<Machine> machines) => machines.All(one =>
        machines.All(other => one.World.Network.LinkBetween(one, other).Connects == 0)
        && one.World.Network.HostOf(one).SnapshotEnds()
            .All(end => end.Outgoing.IsIntact || !machines.Contains(end.Outgoing.Receiver.Host.Machine)));

    /// <summary>Lists the current faults of these machines, and of their links to all others.</summary>
    internal static string Describe(World world, IReadOnlyList<Machine> machines)
    {
        string[] faults =
        [
            .. machines.Where(static machine => !IsHealthy(machine)).Select(static machine => $"{machine.Name} {FaultOf(machine)}"),
            .. world.Machines.Where(world.Network.IsIsolated).Select(static machine => $"{machine.Name} is cut off"),
            .. from first in machines
               from second in world.Machines
               where !world.Network.IsIsolated(first) && !world.Network.IsIsolated(second)
               let there = world.Network.FaultOfLink(first, second)
               let isMutual = there == world.Network.FaultOfLink(second, first)
               where there is not null && !(isMutual && machines.Contains(second) && second.Index < first.Index)
               select $"{first.Name} {(isMutual ? "<->" : "->")} {second.Name} is {there}",
        ];
        return faults.Length == 0 ? "no fault is left" : $"the only faults: {string.Join(", ", faults)}";
    }

    private static string? FaultOf(Machine machine)
    {
        ArgumentNullException.ThrowIfNull(machine);
        return machine switch
        {
            { Process: null } => "is off",
            { IsPaused: true } => "is paused",
            { Process.IsStopping: true } => "is stopping",
            { Process.IsStarving: true } => "has a starved task",
            { Disk.IsFaulty: true } => "has a faulty disk",
            _ => null,
        };
    }
}
