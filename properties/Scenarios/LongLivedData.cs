using System.Collections.Concurrent;
using System.Reflection;
using SimGraph.Properties.Cluster.Workloads.Http;
using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties;

/// <summary>The limits for collections that have a <see cref="LongLivedAttribute"/>. All others must be empty in an idle process.</summary>
internal static class LongLivedData
{
    private const BindingFlags Declared = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    // Types are read as the inspections reach them, and once for all runs. Loading every type would cost more than a short run.
    private static readonly ConcurrentDictionary<Type, Marks> Known = [];

    /// <summary>A node keeps the connection of a client that lost power for five minutes.</summary>
    public static TimeSpan Timeout { get; } = TimeSpan.FromMinutes(6);

    public static RetainedItems Among(IReadOnlyList<Machine> machines)
    {
        // Waiting for every half-open connection to time out would double the time of a run.
        int connections = machines.Max(static machine => machine.Process?.Ledger.CountOf(LedgerKind.Connection) ?? 0);
        var limits = new Dictionary<string, int>(StringComparer.Ordinal);
        limits[RetainedItems.Registrations] = 30 + (4 * machines.Count) + (3 * connections);
        int machineCount = machines.Count;
        return new RetainedItems(Examine, limits);

        // An inspection applies the limits at its end, when it has asked about every type that it has reached.
        bool Examine(Type type)
        {
            Marks marks = MarksOf(type);
            foreach (Mark mark in marks.Members)
            {
                limits[mark.Name] = LimitOf(mark.Reason, machineCount, connections);
            }

            return marks.IsExamined;
        }
    }

    private static Marks MarksOf(Type type) => Known.GetOrAdd(type, static type => new Marks(IsExamined(type), [.. MembersOf(type)]));

    // The variables of a closure are reported under a method of the type that declares the closure.
    private static IEnumerable<Mark> MembersOf(Type type) => type.Namespace?.StartsWith("SimGraph.", StringComparison.Ordinal) != true ? []
        : type.GetFields(Declared).Concat<MemberInfo>(type.GetMethods(Declared))
            .Where(static member => member.IsDefined(typeof(LongLivedAttribute), inherit: false))
            .Select(member => new Mark($"{type.Name}.{member.Name}", member.GetCustomAttribute<LongLivedAttribute>()!.Reason))
            .Concat(MarksOf(type.BaseType ?? typeof(object)).Members)
            .Concat(type is { Name: ['<', ..], DeclaringType: { } outer } ? MarksOf(outer).Members : []);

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

    private sealed record Mark(string Name, RetentionReason Reason);

    private sealed record Marks(bool IsExamined, Mark[] Members);
}
