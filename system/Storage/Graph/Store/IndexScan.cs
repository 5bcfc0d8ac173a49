// An index orders its entries by kind first, but results order integers and floating-point numbers together, by value. A scan therefore
// merges key ranges, none of which holds both kinds of numbers.

using SimGraph.Storage.Lsm;

namespace SimGraph.Storage.Graph;

/// <summary>Reads the entries of a complete index in the order of their values.</summary>
internal sealed class IndexScan(LsmTree tree, LsmSnapshot? at, IndexDefinition index, PairBuffer scratch)
{
    private readonly int _kindOffset = IndexState.BeginEntry(scratch, index).Key.Length;

    /// <summary>Reads the matches of a query, in ascending order.</summary>
    public ValueTask<(ElementId[] Ids, bool More)> ReadAsync(FindByProperty query, CancellationToken cancellation) =>
        MergeAsync(RangesOf(query), isDescending: false, query.Limit, cancellation);

    /// <summary>Reads the first entries in one direction. The order of entries with equal values is unspecified.</summary>
    /// <param name="condition">Selects the entries; null selects all.</param>
    /// <param name="isDescending">True to begin with the greatest value.</param>
    /// <param name="beyond">Entries up to this value, and equal to it, are left out.</param>
    /// <param name="limit">The maximum number of entries.</param>
    /// <param name="cancellation">Cancels the reads.</param>
    public async ValueTask<ElementId[]> ReadAsync(
        PropertyCondition? condition, bool isDescending, PropertyValue? beyond, int limit, CancellationToken cancellation)
    {
        LsmRange[] ranges = condition is null ? AllRanges() : RangesOf(new FindByProperty(index.Target, index.Key, condition));
        for (int i = 0; i < ranges.Length && beyond is { } value; i++)
        {
            // Only the first range can hold integers.
            byte[] cut = FirstKeyFrom(value, i == 0 ? PropertyKind.Int64 : PropertyKind.Float64, includesValue: isDescending);
            LsmRange range = ranges[i];
            ReadOnlyMemory<byte> inside = range.IsBefore(cut) ? range.Start!.Value : range.IsAfter(cut) ? range.End!.Value : cut;
            ranges[i] = isDescending ? range with { End = inside } : range with { Start = inside };
        }

        return (await MergeAsync(ranges, isDescending, limit, cancellation)).Ids;
    }

    private LsmRange[] RangesOf(FindByProperty query) => NumberOrder.IsNumber(query.Condition.ValueKind)
        ? [NumberRange.Of(query, PropertyKind.Int64, scratch), NumberRange.Of(query, PropertyKind.Float64, scratch)]
        : [IndexRange.Of(query, scratch)];

    private LsmRange[] AllRanges()
    {
        byte[] first = IndexState.BeginEntry(scratch, index).CopyKey();
        byte[] end = scratch.Successor().CopyKey();
        byte[] floats = [.. first, (byte)PropertyKind.Float64];
        return [new LsmRange(first, floats), new LsmRange(floats, end)];
    }

    private byte[] FirstKeyFrom(PropertyValue value, PropertyKind numbers, bool includesValue)
    {
        if (NumberOrder.IsNumber(value.Kind))
        {
            return NumberRange.FirstKeyFrom(index, numbers, value, includesValue, scratch);
        }

        IndexState.BeginEntry(scratch, index).OrderedValue(value);
        return (includesValue ? scratch : scratch.Successor()).CopyKey();
    }

    private async ValueTask<(ElementId[] Ids, bool More)> MergeAsync(
        LsmRange[] ranges, bool isDescending, int limit, CancellationToken cancellation)
    {
        await using LsmCursor first = tree.OpenCursor(ranges[0], at);
        await using LsmCursor? second = ranges.Length > 1 ? tree.OpenCursor(ranges[1], at) : null;
        foreach (LsmCursor cursor in second is null ? [first] : new[] { first, second })
        {
            await (isDescending ? cursor.MoveToLastAsync(cancellation) : cursor.MoveToFirstAsync(cancellation));
        }

        List<ElementId> ids = [];
        while (true)
        {
            LsmCursor next = second is { IsValid: true } && (!first.IsValid || IsBelow(first, second) == isDescending) ? second : first;
            if (!next.IsValid || ids.Count == limit)
            {
                return (ids.ToArray(), next.IsValid);
            }

            ids.Add(ElementRecord.ReadKeyId(next.Key.Span));
            if (!(isDescending ? next.TryMovePrevious() : next.TryMoveNext()))
            {
                await (isDescending ? next.MovePreviousAsync(cancellation) : next.MoveNextAsync(cancellation));
            }
        }
    }

    /// <summary>The keys of the first range are below those of the second, so only two numbers need a comparison.</summary>
    private bool IsBelow(LsmCursor first, LsmCursor second) => !IsNumber(first) || !IsNumber(second)
        || NumberOrder.Compare(OrderedValue.ReadNumber(first.Key.Span), OrderedValue.ReadNumber(second.Key.Span)) <= 0;

    private bool IsNumber(LsmCursor cursor) => NumberOrder.IsNumber((PropertyKind)cursor.Key.Span[_kindOffset]);
}
