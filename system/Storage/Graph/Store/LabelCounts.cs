// One command can change 64 labels on each of 4,096 nodes, all of them different. So the changes of the counts are summed in passes over
// the nodes, each for the next labels in ordinal order. All but the largest commands need one pass.

using SimGraph.Runtime.Probes;

namespace SimGraph.Storage.Graph;

/// <summary>Sums by how much a command changes the number of nodes with each label.</summary>
[LongLived(RetentionReason.Data)]
internal sealed class LabelCounts(PendingChanges changes, NameTable names, CommandLimits limits)
{
    private readonly Dictionary<string, long> _deltas = new(StringComparer.Ordinal);

    // The current pass covers the labels from the first bound up to, but excluding, the second. Null is unbounded.
    private string? _from;
    private string? _to;

    /// <summary>The result of the last pass.</summary>
    public Dictionary<string, long> Deltas => _deltas;

    /// <summary>Sums the changes of the labels from <paramref name="from"/> on; null means from the first.</summary>
    /// <returns>The label with which the next pass begins; null after the last pass.</returns>
    public async ValueTask<string?> SumAsync(string? from, CancellationToken cancellation)
    {
        _deltas.Clear();
        (_from, _to) = (from, null);
        foreach (PendingNode node in changes.Nodes)
        {
            if (node.MayChangeLabels)
            {
                await changes.LoadAsync(node, cancellation);
                LabelSet? before = node.Before(names)?.Labels;
                LabelSet? after = node.Exists ? node.Current(names).Labels : null;
                CountMissing(before, after, -1);
                CountMissing(after, before, 1);
            }
        }

        return _to;
    }

    /// <summary>Counts the labels that are in one set and not in the other.</summary>
    private void CountMissing(LabelSet? labels, LabelSet? other, long delta)
    {
        foreach (string label in labels is null ? [] : labels.AsSpan())
        {
            bool isInPass = string.CompareOrdinal(label, _from) >= 0 && (_to is null || string.CompareOrdinal(label, _to) < 0);
            if (isInPass && other?.Contains(label) != true)
            {
                _deltas[label] = _deltas.GetValueOrDefault(label) + delta;
                if (_deltas.Count > limits.CountedLabelsMax)
                {
                    PostponeUpperHalf();
                }
            }
        }
    }

    private void PostponeUpperHalf()
    {
        string[] labels = [.. _deltas.Keys];
        Array.Sort(labels, StringComparer.Ordinal);
        _to = labels[labels.Length / 2];
        foreach (string label in labels.AsSpan(labels.Length / 2))
        {
            _deltas.Remove(label);
        }
    }
}
