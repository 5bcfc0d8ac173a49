using System.Globalization;

namespace SimGraph.Properties.Storage.Trees;

/// <summary>One change of a batch.</summary>
/// <param name="Kind">The kind of change.</param>
/// <param name="Key">
/// The number (<see cref="TreeKeys"/>) of the key, of the range's start, or of the key that the prefix is taken from.
/// </param>
/// <param name="End">Number of the key at the range's end.</param>
/// <param name="Size">Length of the value.</param>
internal sealed record BatchEntry(PlannedChangeKind Kind, int Key, int End, int Size)
{
    public override string ToString() => Kind switch
    {
        PlannedChangeKind.Put => string.Create(CultureInfo.InvariantCulture, $"+{Key}x{Size}"),
        PlannedChangeKind.Delete => string.Create(CultureInfo.InvariantCulture, $"-{Key}"),
        PlannedChangeKind.DeleteRange => string.Create(CultureInfo.InvariantCulture, $"-[{Key},{End})"),
        _ => string.Create(CultureInfo.InvariantCulture, $"-{Key}*"),
    };
}
