using System.Globalization;

namespace SimGraph.Properties.Storage.Trees;

/// <summary>One operation of a tree's workload. Operations are independent, so a plan stays valid when some are removed.</summary>
/// <param name="Kind">The kind of operation.</param>
/// <param name="Amount">Depending on the kind: the sequence increment, the range to compact, or the time to wait.</param>
/// <param name="Changes">The changes of the batch.</param>
internal sealed record LsmOperation(LsmOperationKind Kind, int Amount, IReadOnlyList<BatchEntry> Changes)
{
    public override string ToString() => Kind == LsmOperationKind.Apply
        ? string.Create(CultureInfo.InvariantCulture, $"apply +{Amount} {{{string.Join(" ", Changes)}}}")
        : string.Create(CultureInfo.InvariantCulture, $"{Kind} {Amount}");
}
