using SimGraph.Coyote.Engine;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Coyote.Tests.Nodes;

/// <summary>
/// What the nodes and clients of one schedule have reported. Each write creates a graph node with a label of its own. No lock is needed:
/// Coyote does not switch threads at plain fields or sorted collections.
/// </summary>
internal sealed class ClusterHistory(VisitedStates visited) : IProbes
{
    private readonly MemberState[] _members = new MemberState[3];
    private readonly SortedDictionary<ulong, int> _leaders = [];
    private readonly SortedDictionary<ulong, UInt128> _digests = [];
    private readonly SortedDictionary<string, ElementId> _acknowledged = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _refused = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _reached = new(StringComparer.Ordinal);
    private int _writes;

    /// <summary>The highest term that has had a leader.</summary>
    internal ulong Term { get; private set; }

    internal int Leader => _leaders[Term];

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

    public bool Buggify(string site) => false;

    internal bool HasReached(string name) => _reached.Contains(name);

    /// <summary>Counts the state of the cluster, which consists of those of its members.</summary>
    internal void Changed(int node, MemberState state)
    {
        _members[node - 1] = state;
        ulong hash = 0;
        foreach (MemberState member in _members)
        {
            hash = member.AddTo(hash);
        }

        visited.Add(hash);
    }

    internal void Elected(int node, ulong term)
    {
        Assert.True(_leaders.TryAdd(term, node) || _leaders[term] == node, $"term {term} has two leaders");
        Term = Math.Max(Term, term);
    }

    internal void CheckState(ulong index, UInt128 digest) =>
        Assert.True(_digests.TryAdd(index, digest) || _digests[index] == digest, $"two states differ at index {index}");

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
