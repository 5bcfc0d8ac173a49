// An index stores integers and floating-point numbers separately, each kind in its own order. The numbers that meet a condition therefore
// form two key ranges, one per kind. A bound of the other kind is moved to the first number of this kind that is not below it. Within a
// kind, numbers are mapped to consecutive, order-preserving ranks: an integer is its own rank, and a floating-point number's rank is
// derived from its bits.

using SimGraph.Storage.Lsm;

namespace SimGraph.Storage.Graph;

/// <summary>Computes the key range of an index that holds the numbers of one kind that meet a condition.</summary>
internal static class NumberRange
{
    /// <summary>The range of a numeric query. Empty ranges have a start that is not below the end.</summary>
    public static LsmRange Of(FindByProperty query, PropertyKind kind, PairBuffer scratch)
    {
        (Int128 first, Int128 last) = Matches(query.Condition, kind);
        if (query.After is { } position && position.Value.Kind != kind)
        {
            // Among equal numbers, integers come first.
            first = Int128.Max(first, FirstFrom(kind, position.Value, includesBound: kind == PropertyKind.Float64));
        }

        var index = new IndexDefinition(query.Target, query.Key);
        if (first > last)
        {
            byte[] nowhere = IndexState.BeginEntry(scratch, index).CopyKey();
            return new LsmRange(nowhere, nowhere);
        }

        byte[] start = Entry(scratch, index, kind, first).CopyKey();
        byte[] end = Entry(scratch, index, kind, last).Successor().CopyKey();
        if (query.After is { } after && after.Value.Kind == kind)
        {
            byte[] next = IndexRange.After(scratch, index, after);
            start = next.AsSpan().SequenceCompareTo(start) > 0 ? next : start;
        }

        return new LsmRange(start, end.AsSpan().SequenceCompareTo(start) > 0 ? end : start);
    }

    /// <summary>The key that separates the numbers of one kind below a bound from those above it.</summary>
    public static byte[] FirstKeyFrom(IndexDefinition index, PropertyKind kind, PropertyValue bound, bool includesBound, PairBuffer scratch)
    {
        Int128 rank = FirstFrom(kind, bound, includesBound);
        return (rank > long.MaxValue ? Entry(scratch, index, kind, long.MaxValue).Successor() : Entry(scratch, index, kind, rank))
            .CopyKey();
    }

    private static PairBuffer Entry(PairBuffer scratch, IndexDefinition index, PropertyKind kind, Int128 rank) =>
        IndexState.BeginEntry(scratch, index).OrderedValue(
            PropertyValue.FromCheckedBits(kind, kind == PropertyKind.Int64 ? (long)rank : PropertyOrder.Ordinal((long)rank)));

    /// <summary>Ranks of the first and the last match; there is none when the first is above the last.</summary>
    private static (Int128 First, Int128 Last) Matches(PropertyCondition condition, PropertyKind kind)
    {
        if (condition.Kind == PropertyConditionKind.Exact)
        {
            PropertyValue value = condition.From!.Value;
            return (FirstFrom(kind, value, includesBound: true), FirstFrom(kind, value, includesBound: false) - 1);
        }

        if (condition.HasNaN)
        {
            return (1, 0);
        }

        (Int128 first, Int128 last) = kind == PropertyKind.Int64
            ? (long.MinValue, long.MaxValue)
            : (Rank(double.NegativeInfinity), Rank(double.PositiveInfinity));
        return (
            condition.From is { } from ? FirstFrom(kind, from, condition.IncludesFrom) : first,
            condition.To is { } to ? FirstFrom(kind, to, !condition.IncludesTo) - 1 : last);
    }

    /// <summary>
    /// Returns the rank of the first number of a kind that is at or above the bound (strictly above if the bound is excluded). The result
    /// may be one past the kind's last rank.
    /// </summary>
    private static Int128 FirstFrom(PropertyKind kind, PropertyValue bound, bool includesBound)
    {
        if (kind == PropertyKind.Int64)
        {
            return bound.Kind == PropertyKind.Int64
                ? bound.Bits + (Int128)(includesBound ? 0 : 1)
                : FirstIntegerFrom(bound.AsFloat64(), includesBound);
        }

        if (bound.Kind == PropertyKind.Float64)
        {
            return FirstFloatFrom(bound.AsFloat64(), includesBound);
        }

        // The nearest double may lie on either side of the integer; the adjacent double then lies on the other side.
        double nearest = bound.Bits;
        int order = NumberOrder.CompareValues(bound, PropertyValue.From(nearest));
        return order == 0 ? FirstFloatFrom(nearest, includesBound) : Rank(nearest) + (order > 0 ? 1 : 0);
    }

    private static Int128 FirstIntegerFrom(double bound, bool includesBound)
    {
        // Use NumberOrder for the comparisons, so that the handling of large values, NaN and infinity is not duplicated.
        PropertyValue value = PropertyValue.From(bound);
        if (NumberOrder.CompareValues(PropertyValue.From(long.MinValue), value) > 0)
        {
            return long.MinValue;
        }

        if (NumberOrder.CompareValues(PropertyValue.From(long.MaxValue), value) < 0)
        {
            return (Int128)long.MaxValue + 1;
        }

        Int128 whole = (long)Math.Floor(bound);
        return includesBound && NumberOrder.CompareValues(PropertyValue.From((long)whole), value) == 0 ? whole : whole + 1;
    }

    private static Int128 FirstFloatFrom(double bound, bool includesBound) => bound == 0
        ? includesBound ? Rank(-0.0) : Rank(0.0) + 1
        : Rank(bound) + (includesBound ? 0 : 1);

    private static Int128 Rank(double number) => PropertyOrder.Ordinal(BitConverter.DoubleToInt64Bits(number));
}
