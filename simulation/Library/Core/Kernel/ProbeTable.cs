using System.Runtime.InteropServices;

namespace SimGraph.Simulation.Kernel;

/// <summary>Counts of the probes of a run: how often each was evaluated, and how often it was hit.</summary>
internal sealed class ProbeTable
{
    private readonly Dictionary<string, ProbeCount> _counts = new(StringComparer.Ordinal);

    /// <summary>Returns the counts, sorted by name.</summary>
    public SortedDictionary<string, ProbeCount> Snapshot() => new(_counts, StringComparer.Ordinal);

    /// <summary>Lists a probe even if the run never evaluates it.</summary>
    internal void Declare(string name) => _counts.TryAdd(name, new ProbeCount(ProbeKind.Sometimes, 0, 0));

    internal void Count(string name, ProbeKind kind, bool hit)
    {
        ref ProbeCount count = ref CollectionsMarshal.GetValueRefOrAddDefault(_counts, name, out bool known);
        count = known && count.Evaluations > 0
            ? count with { Evaluations = count.Evaluations + 1, Hits = count.Hits + (hit ? 1 : 0) }
            : new ProbeCount(kind, 1, hit ? 1 : 0);
    }
}
