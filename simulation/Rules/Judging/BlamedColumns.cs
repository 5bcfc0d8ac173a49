using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Judging;

// The column that needs the repair is not always the one with the wrong value. If two requests redeem one coupon, the balance is wrong, but
// the defect is the unguarded change of coupons.used. The role of a column follows from its values in sequence, and from the queries that
// read it. It selects the advice and joins findings, and never changes a rank.
/// <summary>The columns that an error is about.</summary>
/// <param name="Names">Such as <c>stock.count</c>, or <c>users (tenant, email)</c> for those of a missing index.</param>
/// <param name="Repair">Null if the repair of the rule fits.</param>
internal sealed record BlamedColumns(IReadOnlyList<string> Names, string? Repair)
{
    /// <summary>Returns null if the breach is not about particular columns.</summary>
    public static BlamedColumns? Of(Breach breach, Evidence evidence)
    {
        if (breach.Harm == Harm.Conflict && evidence.Overlap is { } overlap)
        {
            BlamedColumns? counter = OfCounter(overlap, evidence.Expected), key = OfUniqueKey(overlap, evidence, RowLookup.Before);
            if (counter is not null)
            {
                return key is null ? counter : new([.. counter.Names, .. key.Names], $"{counter.Repair} {key.Repair}");
            }

            return key
                ?? OfCheckedValue(overlap, evidence)
                ?? OfUniqueKey(overlap, evidence, RowLookup.InMemory)
                ?? OfOverwrittenValue(overlap, evidence.Expected);
        }

        bool isOfUpdates = breach.Harm is Harm.Copy or Harm.Loss && breach.Difference.HasOnly(static part => part.IsUpdate);
        return isOfUpdates && NamesOf(breach.Difference.Parts) is [var only] ? new([only], Repair: null) : null;
    }

    // In sequence, the changes of both requests add up.
    private static BlamedColumns? OfCounter(OverlapEvidence overlap, Expectation expected)
    {
        Effect first = expected.Reader.Read(expected.Orders[0].First), second = expected.Reader.Read(expected.Orders[^1].First);
        EffectPart[] counters = Array.FindAll(WrongCells(overlap, expected), part => IsNumber(part) && AddsUp(part));
        if (counters is not [{ Cells: [{ Name: var column }] } counter, ..])
        {
            return null;
        }

        return new(
            NamesOf(counters),
            $"{counter.Name} is a counter. Change it in one UPDATE (SET {column} = {column} + @change), or use a concurrency token.");

        bool AddsUp(EffectPart part) => GrowthIn(first, part) + GrowthIn(second, part) is { } sum
            && expected.Orders.All(order => (GrowthIn(expected.Reader.Read(order.Second!), part) ?? 0) == sum);
    }

    // Both requests look for a row, find none, and insert it. At a boundary, such as ten bookings of a room, equal keys are allowed.
    private static BlamedColumns? OfUniqueKey(
        OverlapEvidence overlap, Evidence evidence, Func<EffectPart[], IEnumerable<ObservedCall>, RowLookup?> findLookup)
    {
        IEnumerable<BlamedColumns> keys =
            from row in overlap.Surplus.Beyond(overlap.Missing).Parts.DistinctBy(static part => part.Place)
            where row.IsInsertion && overlap.Nearest.At(row).Any() && evidence.State?.Kind != StateKind.Boundary
            let lookup = findLookup([.. overlap.Nearest.At(row)], evidence.Expected.Alone.Calls)
            where lookup is not null
            select new BlamedColumns([lookup.Key], lookup.Repair);
        return keys.FirstOrDefault();
    }

    // In sequence, the first request changes a value that keeps the second from acting. In the overlap, both have read the old value.
    private static BlamedColumns? OfCheckedValue(OverlapEvidence overlap, Evidence evidence)
    {
        Expectation expected = evidence.Expected;
        Effect[] alone = Array.ConvertAll(expected.Orders, order => expected.Reader.Read(order.First));
        bool onlyFirstActs = expected.Orders.All(order => expected.Reader.Read(order.Second!).Is(expected.Reader.Read(order.First)));
        bool isBoundary = evidence.State?.Kind == StateKind.Boundary;
        IEnumerable<EffectPart> candidates =
            from part in evidence.Once.Parts
            where part.IsUpdate && part.Cells[0].Column is not null && alone.All(effect => effect.At(part).Any())
            where expected.Alone.Calls.Any(part.Row!.IsReadBy)
            orderby IsAmount(part) != isBoundary, part.Cells[0].Mask != Mask.None, part.Cells[0].Old is null
            select part;
        if (!onlyFirstActs || overlap.HasRefusal || candidates.FirstOrDefault() is not { Cells: [var cell] } guard)
        {
            return null;
        }

        string condition = cell.Old is null ? $"{cell.Name} IS NULL" : $"{cell.Name} = @old";
        string advice = IsAmount(guard)
            ? $"Check the limit in the WHERE clause of the UPDATE that changes {guard.Name}"
            : $"Both requests act on the old state of {guard.Name}. Change it first, with UPDATE ... WHERE {condition}";
        return new([guard.Name], $"{advice}, and continue only if a row has changed.");

        // Both requests give a flag or an enum the same value.
        bool IsAmount(EffectPart part) => IsNumber(part)
            && (isBoundary || GrowthIn(evidence.Committed, part) == 2 * part.Growth || !Values.MayBeLabel(part.Cells[0].Old));
    }

    private static BlamedColumns? OfOverwrittenValue(OverlapEvidence overlap, Expectation expected)
    {
        const string Advice = "Use a concurrency token, or lock what the request reads with SELECT ... FOR UPDATE.";
        return NamesOf(WrongCells(overlap, expected)) is [var first, ..] names
            ? new(names, overlap.HasRefusal ? null : $"{first} depends on data that the other request changes. {Advice}")
            : null;
    }

    // A version changes with every column of its row, and would join unrelated errors.
    private static EffectPart[] WrongCells(OverlapEvidence overlap, Expectation expected)
    {
        Effect cells = overlap.Difference.Where(static part => part is { IsUpdate: true, IsTimestamp: false });
        Effect data = cells.Where(part => !expected.MayBeVersion(part));
        return [.. (data.IsEmpty ? cells : data).Parts];
    }

    private static bool IsNumber(EffectPart part) =>
        part is { Growth: not null, Cells: [{ Column.NewName: null } cell] } && Values.NumberOf(cell.New) is not null;

    private static decimal? GrowthIn(Effect effect, EffectPart part) => effect.At(part).FirstOrDefault()?.Growth;

    private static string[] NamesOf(IEnumerable<EffectPart> parts) => [.. parts.Select(static part => part.Name).Distinct()];
}
