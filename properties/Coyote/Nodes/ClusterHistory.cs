using SimGraph.Coyote.Engine;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Coyote.Tests.Nodes;

/// <summary>
/// What the nodes and clients of one schedule have reported. Each write creates a graph node with a label of its own. No lock is needed:
/// in this project, threads switch only at locks and the like.
/// </summary>
internal sealed class ClusterHistory : IProbes
{
    private readonly NodeFingerprint[] _members = new NodeFingerprint[3];
    private readonly SortedSet<string> _events = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, ElementId> _acknowledged = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _refused = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _reached = new(StringComparer.Ordinal);
    private int _writes;

    internal ClusterCheckers Checkers { get; } = new();

    /// <summary>Whether a leader sends one entry at a time, as it does if they are large.</summary>
    internal bool HasShortAppends { get; set; }

    /// <summary>Called at each report of a node, before it sends what follows from it. It must contain no scheduling point.</summary>
    internal Action? OnChanged { get; set; }

    /// <summary>The highest term that has had a leader.</summary>
    internal ulong Term => Checkers.Elections.NewestTerm;

    internal int Leader => Checkers.Elections.NewestLeader!.Value.Value;

    internal int WritesInFlight { get; private set; }

    internal ulong AcknowledgedIndex { get; private set; }

    public void Always(bool condition, string name) => Assert.True(condition, $"'{name}' must always hold");

    public void Sometimes(bool condition, string name)
    {
        if (condition)
        {
            Reachable(name);
        }
    }

    public void Reachable(string name) => _reached.Add(name);

    public void Unreachable(string name) => Assert.Fail($"'{name}' must never be reached");

    public bool Buggify(string site) => HasShortAppends && site == "raft.short-append";

    internal bool HasReached(string name) => _reached.Contains(name);

    /// <summary>Notes something that the report of a search counts.</summary>
    internal void Note(string what)
    {
        _events.Add(what);
        Reachable(what);
    }

    /// <summary>Call it after the last check of the schedule.</summary>
    internal void End()
    {
        (string Probe, string What)[] notable =
        [
            ("raft.suffix-truncated", "a log whose conflicting entries are replaced"),
            ("raft.election-timed-out-split-vote", "an election without a winner"),
            ("repl.snapshot-installed", "an installed snapshot"),
            ("session.duplicate-request", "a write that its client repeats"),
        ];
        _events.UnionWith(notable.Where(one => HasReached(one.Probe)).Select(static one => one.What));
        VisitedStates.OfTest.EndSchedule(_events);
    }

    /// <summary>Counts the state of the cluster, which consists of those of its members.</summary>
    internal void Changed(int node, NodeFingerprint state)
    {
        _members[node - 1] = state;
        OnChanged?.Invoke();
        ulong hash = 0;
        foreach (NodeFingerprint member in _members)
        {
            hash = member.AddTo(hash);
        }

        VisitedStates.OfTest.Add(hash);
    }

    /// <summary>Returns the label for a new write.</summary>
    internal string BeginWrite()
    {
        WritesInFlight++;
        return $"write{++_writes}";
    }

    internal void Acknowledged(string label, ElementId created)
    {
        WritesInFlight--;
        _acknowledged.Add(label, created);
        AcknowledgedIndex = Math.Max(AcknowledgedIndex, created.LogIndex);
    }

    internal void Refused(string label)
    {
        WritesInFlight--;
        _refused.Add(label);
    }

    internal void OutcomeUnknown() => WritesInFlight--;

    /// <summary>Asserts that a graph has every acknowledged write, no refused one, and none twice.</summary>
    internal void CheckWrites(IEnumerable<GraphNode> graph)
    {
        var applied = new SortedDictionary<string, ElementId>(StringComparer.Ordinal);
        foreach (GraphNode node in graph)
        {
            string label = Assert.Single(node.Labels);
            Assert.True(applied.TryAdd(label, node.Id), $"a write is applied twice: {label}");
            Assert.False(_refused.Contains(label), $"a refused write is applied: {label}");
        }

        foreach ((string label, ElementId created) in _acknowledged)
        {
            Assert.True(applied.GetValueOrDefault(label) == created, $"an acknowledged write is lost: {label}");
        }
    }
}
