using SimGraph.Storage.Lsm;

namespace SimGraph.Storage.Graph;

/// <summary>Finds numbers of both kinds in an index, in the order of <see cref="NumberOrder"/>.</summary>
internal static class NumberScan
{
    /// <summary>Merges the integer range and the floating-point range of an index that meet a numeric condition.</summary>
    public static async ValueTask<(ElementId[] Ids, bool More)> ReadAsync(
        LsmTree tree, LsmSnapshot? at, FindByProperty query, PairBuffer scratch, CancellationToken cancellation)
    {
        List<ElementId> ids = [];
        await using LsmCursor integers = tree.OpenCursor(NumberRange.Of(query, PropertyKind.Int64, scratch), at);
        await using LsmCursor floats = tree.OpenCursor(NumberRange.Of(query, PropertyKind.Float64, scratch), at);
        await integers.MoveToFirstAsync(cancellation);
        await floats.MoveToFirstAsync(cancellation);
        while (ids.Count < query.Limit && (integers.IsValid || floats.IsValid))
        {
            LsmCursor next = !floats.IsValid || (integers.IsValid && Compare(integers, floats) <= 0) ? integers : floats;
            ids.Add(ElementRecord.ReadKeyId(next.Key.Span));
            if (!next.TryMoveNext())
            {
                await next.MoveNextAsync(cancellation);
            }
        }

        return (ids.ToArray(), integers.IsValid || floats.IsValid);
    }

    private static int Compare(LsmCursor left, LsmCursor right) =>
        NumberOrder.Compare(OrderedValue.ReadNumber(left.Key.Span), OrderedValue.ReadNumber(right.Key.Span));
}
