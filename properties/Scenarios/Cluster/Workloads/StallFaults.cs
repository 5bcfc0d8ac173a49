using SimGraph.Replication.Node;
using SimGraph.Simulation.Faults;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Cluster.Workloads;

/// <summary>Makes writes to a server's tree wait for room, sometimes for longer than <see cref="LsmOptions.StallLimit"/>.</summary>
internal static class StallFaults
{
    private const int Count = 4;
    private const int MillisecondsMax = 4_000;

    /// <summary>A random stall of a disk that is too short to make any stop time out.</summary>
    public static TimeSpan BriefStallMax { get; } = TimeSpan.FromMilliseconds(150);

    /// <summary>Returns options with so little memory that a few commands fill it while the disk is full.</summary>
    public static ReplicaOptions Tighten(ReplicaOptions options, TimeSpan? stallTimeout) => stallTimeout is not { } timeout ? options
        : options with
        {
            State = options.State with
            {
                Tree = options.State.Tree with
                {
                    MemtableBytes = 4 << 10, ImmutableMemtablesMax = 1, RetryDelay = timeout / 4, StallLimit = timeout,
                },
            },
        };

    /// <summary>Adds periods in which the disk of one of the first machines is full.</summary>
    public static IReadOnlyList<MachineFault> AddTo(
        IReadOnlyList<MachineFault> script, TimeSpan during, int servers, Func<string, int, int> draw) =>
    [
        .. script.Concat(Enumerable.Range(0, Count).Select(_ => new MachineFault(
                TimeSpan.FromMilliseconds(draw("stalls.at", (int)during.TotalMilliseconds)),
                MachineFaultKind.DiskFull,
                draw("stalls.machine", servers),
                0,
                TimeSpan.FromMilliseconds(draw("stalls.duration", MillisecondsMax)))))
            .OrderBy(static fault => fault.At),
    ];
}
