using SimGraph.Query;
using SimGraph.Simulation.Disk;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Queries;

/// <summary>The parameters of one run of the query scenario.</summary>
public sealed record QueryPlan
{
    /// <summary>Tasks that read streams and count.</summary>
    public required int Readers { get; init; }

    /// <summary>Tasks that submit trees of work.</summary>
    public required int Submitters { get; init; }

    /// <summary>Tasks that subscribe to changes.</summary>
    public required int Subscribers { get; init; }

    /// <summary>How long the workload runs before everything is stopped.</summary>
    public required TimeSpan Time { get; init; }

    /// <summary>Nodes created by the first command.</summary>
    public required int Nodes { get; init; }

    /// <summary>Edges created by the second command.</summary>
    public required int Edges { get; init; }

    /// <summary>Longest time between two commands.</summary>
    public required TimeSpan WriteInterval { get; init; }

    /// <summary>Longest pause of a reader, a worker and a handler; zero for none.</summary>
    public required TimeSpan PauseMax { get; init; }

    /// <summary>The number of results that a stream buffers.</summary>
    public required int Capacity { get; init; }

    /// <summary>Elements that are read at a time.</summary>
    public required int PageSize { get; init; }

    /// <summary>Whether a query may visit, read and remember so little that many fail.</summary>
    public bool SmallLimits { get; init; }

    public required int Workers { get; init; }

    /// <summary>The capacity of the pool's queue.</summary>
    public required int PoolQueue { get; init; }

    /// <summary>The capacity of a subscriber's queue of notices.</summary>
    public required int FeedQueue { get; init; }

    /// <summary>The size of the later changes after which a queued one is missed.</summary>
    public int FeedBytes { get; init; } = 64 << 20;

    /// <summary>Mean time after which the pool is stopped and replaced; zero for never.</summary>
    public required TimeSpan PoolLife { get; init; }

    /// <summary>Mean time after which the feed is stopped and replaced; zero for never.</summary>
    public required TimeSpan FeedLife { get; init; }

    /// <summary>How often the entire machine is paused.</summary>
    public int MachinePauses { get; init; }

    /// <summary>The memtable size; a small one forces the graph to disk.</summary>
    public required int MemtableBytes { get; init; }

    /// <summary>The size of the block cache.</summary>
    public required int CacheBytes { get; init; }

    /// <summary>Whether chance points in the code fire.</summary>
    public bool ChancePoints { get; init; }

    public DiskFaultOptions Disk { get; init; } = DiskFaultOptions.None;

    internal QueryOptions DrawOptions(Random random)
    {
        var options = new QueryOptions { PageSize = PageSize, Stream = new StreamOptions { Capacity = Capacity } };
        return !SmallLimits || random.Next(2) == 0 ? options : options with
        {
            VisitedMax = 1 + random.Next(8),
            GroupsMax = 1 + random.Next(GraphWriter.Names.Length),
            ReadMax = 1 << random.Next(12),
            MemoryMax = 1 << random.Next(6, 18),
        };
    }

    internal LsmOptions Tree => new()
    {
        Folder = "tree",
        MemtableBytes = MemtableBytes,
        LevelZeroCompactionTables = 2,
        LevelZeroStallTables = 8,
        LevelRatio = 2,
        LevelOneBytes = 16 << 10,
        TableBytes = 4 << 10,
        BlockBytes = 512,
        BlockCacheBytes = CacheBytes,
    };
}
