using System.Globalization;

namespace SimGraph.Storage.Graph;

/// <summary>
/// Identity of a node or an edge: the index of the log entry that created it, times 4096, plus the ordinal of the operation in its command.
/// Every replica therefore assigns the same id without coordination, ids are never reused, and later elements have greater ids.
/// </summary>
public readonly record struct ElementId(ulong Value) : IComparable<ElementId>
{
    /// <summary>The greatest log index whose ids fit in 64 bits.</summary>
    public const ulong LogIndexMax = (ulong.MaxValue / GraphLimits.OperationsPerCommandMax) - 1;

    /// <summary>The log entry that created the element.</summary>
    public ulong LogIndex => Value / GraphLimits.OperationsPerCommandMax;

    /// <summary>
    /// Returns the id of the element that operation <paramref name="ordinal"/> of the command in entry <paramref name="logIndex"/> creates.
    /// </summary>
    public static ElementId Of(ulong logIndex, int ordinal) => new((logIndex * GraphLimits.OperationsPerCommandMax) + (ulong)ordinal);

    public static bool operator <(ElementId left, ElementId right) => left.Value < right.Value;

    public static bool operator >(ElementId left, ElementId right) => left.Value > right.Value;

    public static bool operator <=(ElementId left, ElementId right) => left.Value <= right.Value;

    public static bool operator >=(ElementId left, ElementId right) => left.Value >= right.Value;

    public int CompareTo(ElementId other) => Value.CompareTo(other.Value);

    public override string ToString() => Value.ToString(CultureInfo.InvariantCulture);
}
