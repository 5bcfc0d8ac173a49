using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Properties.Http;

/// <summary>The settings of the members' HTTP services and of their clients.</summary>
public sealed record HttpPlan
{
    internal const int SmallBodyBytes = 6000;
    internal const int SmallImportBytes = 1500;

    [ShrinksToLeast(1)]
    public int Clients { get; init; } = 2;

    public TimeSpan ThinkTimeMax { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>Percentage of requests whose client disconnects before the response arrives.</summary>
    public int ImpatiencePercent { get; init; }

    /// <summary>Additional nodes that each client creates, to make streams long.</summary>
    public int Companions { get; init; }

    /// <summary>The longest time that a client takes to read one chunk of a stream.</summary>
    public TimeSpan ReadTimeMax { get; init; }

    /// <summary>True when members answer only requests with a token.</summary>
    public bool NeedsTokens { get; init; }

    /// <summary>True when clients also import, export and search small graphs.</summary>
    public bool Imports { get; init; }

    /// <summary>True when clients wait for an import as long as for other requests. Otherwise they mostly leave while it writes.</summary>
    public bool WaitsForImports { get; init; }

    /// <summary>True when an import writes two elements per command, with consecutive ids, instead of one.</summary>
    public bool ImportsPairs { get; init; }

    /// <summary>True when clients also import exported files with all kinds of values, and faulty files.</summary>
    public bool Files { get; init; }

    /// <summary>True when the first client's elements in those files need several commands each.</summary>
    public bool LargeElements { get; init; }

    /// <summary>True when clients also create nodes with vectors and many edges, search for them, and delete them.</summary>
    public bool Deletes { get; init; }

    /// <summary>True when clients also use the routes for single edges, labels and properties, and send malformed bodies.</summary>
    public bool AllRoutes { get; init; }

    /// <summary>Whether another client interrupts imports, compares the entire graph with a model, and uses a changing token.</summary>
    public bool Inspects { get; init; }

    /// <summary>Whether the inspector keeps a stream of changes open on every member while the faults last.</summary>
    public bool FollowsMembers { get; init; }

    /// <summary>Whether the inspector also upserts nodes while it follows the changes.</summary>
    public bool FollowsUpserts { get; init; }

    /// <summary>
    /// The length of a text that the inspector stores, in characters that exports must escape. The writers of exports have buffers of 6 KiB
    /// (GraphML) and 64 KiB (JSON Lines), so a shorter export is read completely before its head is sent.
    /// </summary>
    public int LongTextLength { get; init; }

    /// <summary>Whether bodies and imports may have only a few kilobytes, and a member runs one import at a time.</summary>
    public bool SmallLimits { get; init; }

    /// <summary>Whether the members often have no memory for a request, and their node ports room for only one large frame.</summary>
    public bool ScarceMemory { get; init; }

    /// <summary>Whether heartbeats are more frequent, and clients that do not read are disconnected soon.</summary>
    public bool ShortTimeouts { get; init; }

    /// <summary>Elements per step when deleting a node or building an index; 0 for no steps.</summary>
    public int StepSize { get; init; }

    /// <summary>Bytes of an export that are buffered before they are sent.</summary>
    public int ExportPieceBytes { get; init; } = 32 * 1024;

    /// <summary>True when clients write to the members and read from a read replica, which may also lose its disk.</summary>
    public bool ReadReplica { get; init; }

    /// <summary>The maximum number of concurrent requests per member.</summary>
    public int RequestsMax { get; init; } = 256;

    /// <summary>The number of cluster clients in each member.</summary>
    public int ClusterClients { get; init; } = 4;

    /// <summary>The maximum number of changes queued for a subscriber.</summary>
    public int ChangesMax { get; init; } = 1024;

    /// <summary>The size at which the members' audit logs start a new file.</summary>
    public int AuditFileBytes { get; init; } = 1 << 20;

    public TimeSpan RequestLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a member tries to pass one command or query on to the cluster.</summary>
    public TimeSpan ClusterLimit { get; init; } = TimeSpan.FromSeconds(5);

    public TimeSpan DrainLimit { get; init; } = TimeSpan.FromSeconds(2);
}
