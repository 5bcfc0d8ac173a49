using System.Collections.Immutable;
using SimGraph.Properties.Http;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties;

/// <summary>What the collections of the system may hold while it is idle. All that are not listed must be empty then.</summary>
internal static class LongLivedData
{
    /// <summary>Data, and buffers that keep the last command. Their content is not examined.</summary>
    private static readonly ImmutableArray<string> DataTypes =
    [
        "SkipList", "TreeVersion", "RangeTombstoneSet", "TableBlockCache", "GraphCommand", "PendingChanges", "ChangeWriter", "IndexSet",
        "IndexBuilder", "ChangeLoader", "ChangeApplier", "PendingNodeIndex", "NameTable", "VectorIndex", "LabelSet", "PropertyMap",
        "WriteBatch",
    ];

    /// <summary>They grow with the data, up to limits of their own.</summary>
    private static readonly ImmutableArray<string> GrowWithData =
    [
        "ConsensusLog._entries", "ConsensusCore._slice", "ConsensusCore._memberships", "LogShape._runs", "SegmentCatalog._segments",
        "OpenTables._open", "SessionTable._sessions", "AuditFolder._files", "AuditCompressor._replaced", "HealthMonitor._samples",
        "TreeCore._unused",
    ];

    private static readonly ImmutableArray<string> OnePerMachine =
    [
        "ConsensusCore._progress", "FollowerLags._marks", "InboundRegistry._peers", "PeerDirectory._claims",
        "PeerDirectory._senders", "PeerDirectory._strangers", "HealthMonitor._replicas", "DiscoveryServer._guests", "MemberProber._probed",
        "MemberTable._entries", "MemberTable._fences",
    ];

    /// <summary>A node keeps the connection of a client that lost power for five minutes.</summary>
    public static TimeSpan Timeout { get; } = TimeSpan.FromMinutes(6);

    /// <summary>The check for these machines.</summary>
    public static RetainedItems Among(IReadOnlyList<Machine> machines)
    {
        // Waiting for every half-open connection to time out would double the time of a run.
        int connections = machines.Max(static machine => machine.Process?.Ledger.CountOf(LedgerKind.Connection) ?? 0);
        var limits = new Dictionary<string, int>(StringComparer.Ordinal)
        {
            // Tasks that wait for work.
            ["ChangeSignal._waiters"] = 3,
            ["AsyncLock._waiters"] = 3,
            ["WorkQueue._takers"] = 2,
            ["TreeMaintenance.workers"] = 2,
            ["TaskScope._tasks"] = 30 + (2 * machines.Count) + (2 * connections),
            ["TaskScope._children"] = 8 + machines.Count + connections,
            [RetainedItems.Registrations] = 30 + (4 * machines.Count) + (3 * connections),
            ["InboundRegistry._all"] = Math.Max(connections, machines.Count),
            ["ClientPool._clients"] = HttpPlanner.ClusterClientsMax,
            ["ClientPool._idle"] = HttpPlanner.ClusterClientsMax,
            ["SharedConnections._connections"] = HttpPlanner.ClusterClientsMax,

            // Four vector indexes, and one that is closed and stays listed until the next search.
            ["VectorIndexCache._indexes"] = 5,
            ["ChangeFeed._subscriptions"] = 4,

            // Those of the options.
            ["CommittedPublisher._sockets"] = 4,
            ["CommittedPublisher.OpenAsync"] = 2,
        };
        GrowWithData.ToList().ForEach(field => limits.Add(field, int.MaxValue));
        OnePerMachine.ToList().ForEach(field => limits.Add(field, machines.Count));
        return new RetainedItems(IsExamined, limits);
    }

    // Of the scenarios, only the web server is followed: it is all that refers to the HTTP service.
    private static bool IsExamined(Type type) => type.Namespace?.StartsWith("SimGraph.", StringComparison.Ordinal) == true
        && type.Assembly != typeof(World).Assembly && !DataTypes.Contains(type.Name)
        && (type.Assembly != typeof(LongLivedData).Assembly || type == typeof(WireFront) || type.DeclaringType == typeof(WireFront));
}
