using SimGraph.Cluster.Discovery;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Discovery;

/// <summary>
/// The ground truth for the checks: when processes ended, and when links were cut. Each time is stored as a reading of every machine's
/// monotonic clock, because an observer is judged by its own clock.
/// </summary>
internal sealed class DiscoveryTruth(World world)
{
    private readonly List<DiscoveryProcess> _processes = [];
    private readonly List<LinkCut> _cuts = [];

    public DiscoveryProcess Started(Machine machine, MemberRecord record)
    {
        var process = new DiscoveryProcess(machine, record);
        _processes.Add(process);
        return process;
    }

    public void Ended(Machine machine)
    {
        foreach (DiscoveryProcess process in _processes)
        {
            if (process.Machine == machine)
            {
                process.EndedAt ??= ReadClocks();
            }
        }
    }

    /// <summary>A process that has reclaimed its identity has a higher epoch than at its start.</summary>
    public DiscoveryProcess? Find(MemberRecord record) => _processes.FindLast(
        process => process.Record.Epoch <= record.Epoch && process.Record.IsSameProcess(record with { Epoch = process.Record.Epoch }));

    /// <summary>
    /// Cuts a link until the returned action is called. A cut in one direction counts for both machines, because an exchange needs both.
    /// </summary>
    public Action Cut(Machine first, Machine second)
    {
        var cut = new LinkCut(first, second, ReadClocks());
        _cuts.Add(cut);
        return () => _cuts.Remove(cut);
    }

    public void ForgetCuts() => _cuts.Clear();

    /// <summary>The time, on the observer's clock, since which the subject cannot have answered it; null if it still can.</summary>
    public long? SilentSince(Machine observer, DiscoveryProcess subject)
    {
        long? ended = subject.EndedAt?[observer.Index];
        long? cut = _cuts.Find(one => one.Separates(observer, subject.Machine))?.Since[observer.Index];
        return ended is null || cut < ended ? cut ?? ended : ended;
    }

    private long[] ReadClocks()
    {
        // Index 0 is the harness. A machine that is added later cannot have observed earlier events.
        long[] clocks = new long[world.Machines.Count + 1];
        foreach (Machine machine in world.Machines)
        {
            clocks[machine.Index] = machine.Clock.MonotonicTicks;
        }

        return clocks;
    }

    private sealed record LinkCut(Machine First, Machine Second, long[] Since)
    {
        public bool Separates(Machine one, Machine other) => (First, Second) == (one, other) || (First, Second) == (other, one);
    }
}
