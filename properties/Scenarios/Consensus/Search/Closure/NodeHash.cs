using System.Collections;
using System.Linq.Expressions;
using System.Reflection;
using SimGraph.Cluster.Consensus;
using SimGraph.Storage.Log;
using static System.Linq.Expressions.Expression;
using static SimGraph.Properties.Consensus.Search.ObjectGraphHash;

namespace SimGraph.Properties.Consensus.Search.Closure;

/// <summary>
/// Decides which states of a node count as equal. It walks the fields of the core, so a new field is included unless it is named here.
/// Each name is an assumption of the search, which the output of <c>simgraph states</c> has to state.
/// </summary>
internal static class NodeHash
{
    private const BindingFlags Instance = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    // Any timer may fire at any moment, so the counts of ticks do not matter. This is why leases are not covered.
    private static readonly string[] Timers =
    [
        "_now", "_electionElapsedTicks", "_electionTimeoutTicks", "_heartbeatElapsedTicks", "_splitVotes", "_stickyUntilTick",
        "<LastContactTick>k__BackingField",
    ];

    // Constants, scratch space, and the cache of the last append. The ring of appends in flight is hashed by its content. The
    // search takes the messages out of the outbox after each input.
    private static readonly string[] Passive =
    [
        "_options", "_electionJitter", "_probes", "_voterScratch", "_ready", "_slice", "_sliceFrom", "_sliceLogLast", "_inflight",
        "_inflightHead", "_outbox",
    ];

    // This matters only after a cut of a log, which the search does not cover.
    private static readonly string[] OfCutLogs = ["_ledTerm"];

    // A node resets these when it takes the role that reads them. FormerLeaders checks that for the fields of leaders.
    private static readonly string[] OfLeaders = ["_progress", "_termStartIndex", "_uncommittedBytes"];
    private static readonly string[] OfCandidates = ["_votes"];

    // A former leader keeps only the number from which its next read rounds count. A new round resets these fields.
    private static readonly string[] OfOpenRounds = ["_acknowledged", "_acknowledgements", "_voters", "_index"];

    private static readonly Func<ConsensusCore, ulong> LeaderFields = CompileLeaderFields();

    public static ulong Of(CoreNode node)
    {
        ulong hash = Append(Append(Compiled<ConsensusCore>.Hash(node.Core!), NodeDriver.HasLiveLeader(node.Core!) ? 1UL : 0), View(node));
        hash = Append(hash, node.Promises.BoundTicks(node.Core) > 0 ? 1UL : 0);
        foreach (UnconfirmedRead read in node.Evidence.Reads)
        {
            hash = Append(Append(hash, read.Required), read.HasQuorum ? ulong.MaxValue : read.EarlierRound);
        }

        bool leads = node.Core!.Role == ConsensusRole.Leader;
        return leads ? Append(Append(hash, node.Evidence.NewestRound), (ulong)node.Evidence.ReadsAccepted) : hash;
    }

    public static ulong OfOutbox(CoreNode node) => OfItems(CoreInternals.Outbox(node.Core!));

    /// <summary>Hashes the fields that only a leader reads, whatever the role of the core is.</summary>
    public static ulong OfLeaderFields(ConsensusCore core) => LeaderFields(core);

    public static ulong Of(ConsensusMessage message) => Compiled<ConsensusMessage>.Hash(message);

    /// <summary>Hashes what the checker compares with its past and with other nodes.</summary>
    public static ulong View(CoreNode node)
    {
        ConsensusCore core = node.Core!;
        ulong role = core.Role == ConsensusRole.Leader ? 1UL : node.SeenLeadingTerm == core.Term ? 2UL : 0;
        ulong hash = Append(Append((ulong)node.Id.Value, role), core.Term);
        hash = Append(Append(hash, core.CommitIndex), node.AppliedIndex);
        hash = Append(Append(hash, node.DurableHard.Term), (ulong)(node.DurableHard.Vote?.Value ?? 0));
        hash = Append(Append(hash, node.Snapshot.Index), node.Snapshot.Term);
        return Append(Append(hash, node.DurableLastIndex), OfLog(node.Handed));
    }

    public static ulong OfLog(IReadOnlyList<LogEntry> log) => OfItems(log);

    private static ulong OfItems<T>(IReadOnlyList<T> items)
    {
        ulong hash = 1;
        for (int i = 0; i < items.Count; i++)
        {
            hash = Append(hash, Compiled<T>.Hash(items[i]));
        }

        return hash;
    }

    private static ulong OfRing(ulong[] ring, int head, int count)
    {
        ulong hash = 1;
        for (int i = 0; i < count; i++)
        {
            hash = Append(hash, ring[(head + i) % ring.Length]);
        }

        return hash;
    }

    private static Expression OfValue(Expression value)
    {
        Type type = value.Type;
        if (type == typeof(bool))
        {
            return Condition(value, Constant(1UL), Constant(0UL));
        }

        if (type.IsPrimitive || type.IsEnum)
        {
            return Convert(value, typeof(ulong));
        }

        // The members never change here, and all writes have the same payload.
        if (type == typeof(Membership) || type == typeof(ReadOnlyMemory<byte>))
        {
            return Constant(0UL);
        }

        Expression hash = type.IsAssignableTo(typeof(IEnumerable))
            ? Call(typeof(NodeHash), nameof(OfItems), [type.GetElementType() ?? type.GenericTypeArguments[0]], value)
            : OfFields(value);
        return type.IsValueType ? hash : Condition(ReferenceEqual(value, Constant(null)), Constant(0UL), hash);
    }

    private static Expression OfFields(Expression owner)
    {
        Expression hash = owner.Type.Name != "FollowerProgress" ? Constant(1UL) : Call(
            typeof(NodeHash), nameof(OfRing), null, Field(owner, "_inflight"), Field(owner, "_inflightHead"),
            Property(owner, "InflightCount"));
        string[] omitted = [.. Timers, .. Passive, .. OfCutLogs];
        foreach (FieldInfo field in owner.Type.GetFields(Instance).ExceptBy(omitted, static field => field.Name))
        {
            Expression part = Condition(Matters(owner, field), OfValue(Field(owner, field)), Constant(0UL));
            hash = Call(typeof(ObjectGraphHash), nameof(Append), null, hash, part);
        }

        return hash;
    }

    private static Func<ConsensusCore, ulong> CompileLeaderFields()
    {
        ParameterExpression core = Parameter(typeof(ConsensusCore));
        Expression hash = Constant(1UL);
        foreach (string name in OfLeaders)
        {
            hash = Call(typeof(ObjectGraphHash), nameof(Append), null, hash, OfValue(Field(core, name)));
        }

        return Lambda<Func<ConsensusCore, ulong>>(hash, core).Compile();
    }

    private static Expression Matters(Expression owner, FieldInfo field)
    {
        Expression Is(ConsensusRole role) => Equal(Property(owner, nameof(ConsensusCore.Role)), Constant(role));
        if (owner.Type.Name == "ReadRounds" && OfOpenRounds.Contains(field.Name))
        {
            return NotEqual(Property(owner, "OpenRound"), Constant(0UL));
        }

        return owner.Type != typeof(ConsensusCore) ? Constant(true)
            : OfLeaders.Contains(field.Name) || field.Name == "_reads" ? Is(ConsensusRole.Leader)
            : OfCandidates.Contains(field.Name) ? OrElse(Is(ConsensusRole.Candidate), Is(ConsensusRole.PreCandidate))
            : Constant(true);
    }

    private static class Compiled<T>
    {
        public static readonly Func<T, ulong> Hash = Compile();

        private static Func<T, ulong> Compile()
        {
            ParameterExpression value = Parameter(typeof(T));
            return Lambda<Func<T, ulong>>(OfValue(value), value).Compile();
        }
    }
}
