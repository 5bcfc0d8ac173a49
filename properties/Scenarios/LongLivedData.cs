using System.Collections.Immutable;
using System.Reflection;
using SimGraph.Properties.Http;
using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties;

/// <summary>The limits for collections that have a <see cref="LongLivedAttribute"/>. All others must be empty in an idle process.</summary>
internal static class LongLivedData
{
    private const BindingFlags Declared = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly ImmutableArray<(string Name, RetentionReason Reason)> Marked =
    [
        .. from assembly in typeof(LongLivedData).Assembly.GetReferencedAssemblies()
           where assembly.Name!.StartsWith("SimGraph.", StringComparison.Ordinal)
           from type in Assembly.Load(assembly).GetTypes()
           from member in type.GetFields(Declared).Concat<MemberInfo>(type.GetMethods(Declared))
           where member.IsDefined(typeof(LongLivedAttribute), inherit: false)
           select ($"{type.Name}.{member.Name}", member.GetCustomAttribute<LongLivedAttribute>()!.Reason),
    ];

    /// <summary>A node keeps the connection of a client that lost power for five minutes.</summary>
    public static TimeSpan Timeout { get; } = TimeSpan.FromMinutes(6);

    public static RetainedItems Among(IReadOnlyList<Machine> machines)
    {
        // Waiting for every half-open connection to time out would double the time of a run.
        int connections = machines.Max(static machine => machine.Process?.Ledger.CountOf(LedgerKind.Connection) ?? 0);
        Dictionary<string, int> limits = Marked.ToDictionary(
            static member => member.Name, member => LimitOf(member.Reason, machines.Count, connections), StringComparer.Ordinal);
        limits[RetainedItems.Registrations] = 30 + (4 * machines.Count) + (3 * connections);
        return new RetainedItems(IsExamined, limits);
    }

    private static int LimitOf(RetentionReason reason, int machines, int connections) => reason switch
    {
        RetentionReason.Data => int.MaxValue,
        RetentionReason.OnePerMachine => machines,
        RetentionReason.OnePerConnection => Math.Max(connections, machines),
        RetentionReason.OnePerClient => HttpPlanner.ClusterClientsMax,
        RetentionReason.OnePerWorker or RetentionReason.PublisherSockets => 2,
        RetentionReason.IdleTasks => 3,
        RetentionReason.RunningTasks => 30 + (2 * machines) + (2 * connections),
        RetentionReason.ChildScopes => 8 + machines + connections,
        RetentionReason.Subscriptions or RetentionReason.Sockets => 4,

        // Four indexes, and a closed one that stays listed until the next search.
        RetentionReason.VectorIndexes => 5,
        _ => throw new ArgumentOutOfRangeException(nameof(reason), reason, "This reason has no limit."),
    };

    // The web server is the only scenario class that is followed, because only it refers to the HTTP service.
    private static bool IsExamined(Type type) => type.Namespace?.StartsWith("SimGraph.", StringComparison.Ordinal) == true
        && type.Assembly != typeof(World).Assembly && !type.IsDefined(typeof(LongLivedAttribute), inherit: false)
        && (type.Assembly != typeof(LongLivedData).Assembly || type == typeof(WireFront) || type.DeclaringType == typeof(WireFront));
}
