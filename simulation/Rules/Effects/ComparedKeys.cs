// Redis holds data, but also caches, locks and rate limits, which may rightly differ after a fault. A single execution cannot tell them
// apart: GET, SELECT and SET fill a cache, or add an item to a cart. So the executions without faults decide for each pattern, and that
// holds for all trials. A key that none of them leaves changed, such as a lock, is never compared.
// Comparing all keys with a doubt for caches would give nearly every route a warning. A time to live proves nothing either, because carts
// expire and many caches do not.
//
// Data that looks like a cache is not compared, such as a cart that is deleted when its order is stored in SQL.

using System.Text.RegularExpressions;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Effects;

/// <summary>Selects the keys of Redis that belong to an effect.</summary>
internal sealed partial class ComparedKeys
{
    private readonly HashSet<string> _recurring;
    private readonly HashSet<string> _provenSequences = [];
    private readonly HashSet<string> _rewrittenForDays;
    private readonly HashSet<(string Subject, string Cell)> _numbered = [];
    private readonly Dictionary<string, KeyLife> _data = [];

    /// <param name="references">Each request alone, and with a second copy of itself if it has had one.</param>
    public ComparedKeys(IReadOnlyList<(RequestOutcome Once, RequestOutcome? Twice)> references)
    {
        // A random name occurs in only one execution, so it does not count as a pattern.
        _recurring =
        [
            .. references.SelectMany(static one => PatternsOf(one.Once).Union(NamedBy(one.Once))).CountBy(static pattern => pattern)
                .Where(count => count.Value > 1 || references.Count == 1).Select(static count => count.Key),
        ];
        RequestOutcome[] all = [.. references.SelectMany(static one => new[] { one.Once, one.Twice }).OfType<RequestOutcome>()];
        var patterns = (
            from reference in references
            from pattern in PatternsOf(reference.Once).Where(_recurring.Contains)
            group new KeyUsage(pattern, reference.Once, reference.Twice) by pattern).ToArray();
        foreach (IGrouping<string, KeyUsage> usages in patterns)
        {
            bool isSequence = usages.All(static usage => usage.IsCounter) && TryAddSequence(usages.Key, all);
            if (!isSequence && usages.All(static usage => usage.HoldsData))
            {
                _data[usages.Key] = usages.Min(static usage => usage.Life);
            }
        }

        // If the request also makes a longer-lived change, a key that expires is only auxiliary, like a session or a rate limit.
        KeyLife longest = Array.Exists(all, KeyUsage.WritesElsewhere) ? KeyLife.Permanent : _data.Values.DefaultIfEmpty().Max();
        _rewrittenForDays = [.. _data.Keys.Where(pattern => _data[pattern] == KeyLife.Days)];
        _data = _data.Where(pattern => pattern.Value == longest).ToDictionary();
    }

    [GeneratedRegex(@"(?<![\dA-Fa-f])0*(\d+)$")]
    private static partial Regex FinalNumber();

    /// <summary>Returns the rows of all other stores, and the keys that hold data.</summary>
    public IEnumerable<RowChange> RowsOf(RequestOutcome outcome) =>
        outcome.Rows.Select(row => row.Life is null ? row : AsData(row)).OfType<RowChange>();

    /// <summary>Whether a counter in Redis numbers this value. The counter is restored, so the references do not show that.</summary>
    public bool IsNumbered(string subject, Cell cell) => _numbered.Contains((subject, cell.Name));

    /// <summary>Returns the patterns that are left out although they may be data: they live long, or are the only change.</summary>
    public IEnumerable<string> UncertainIn(RequestOutcome outcome)
    {
        bool hasEffect = outcome.Effects is not [] || RowsOf(outcome).Any();
        return outcome.Rows.Where(row => row.Life is not null && AsData(row) is null && !_provenSequences.Contains(row.Table))
            .Where(row => !hasEffect || row.Life == KeyLife.Permanent || _rewrittenForDays.Contains(row.Table))
            .Select(static row => row.Table).Distinct();
    }

    private static IEnumerable<string> PatternsOf(RequestOutcome outcome) =>
        outcome.Rows.Where(static row => row.Life is not null).Select(static row => row.Table).Distinct();

    private static IEnumerable<string> NamedBy(RequestOutcome outcome) =>
        outcome.Calls.SelectMany(static call => call.Accesses).Select(static access => access.Name);

    private static IEnumerable<(string Subject, Cell Cell)> CellsOf(RequestOutcome outcome)
    {
        IEnumerable<(string, Cell)> stored =
            from row in outcome.Rows
            from column in row.Columns
            where !column.IsKey
            from cell in Documents.Compare(column.Name, column.Old, column.New)
            where cell.Old is null
            select (row.Table, cell);
        return stored.Concat(from call in outcome.Effects from cell in Documents.Of(call) select (call.Effect!, cell));
    }

    private RowChange? AsData(RowChange row)
    {
        if (!_recurring.Contains(row.Table) && _data.Keys.FirstOrDefault(known => KeyPattern.Covers(known, row.Table)) is { } pattern)
        {
            // A random name without a digit gets a pattern of its own, so link:abc is mapped back to link:*.
            ColumnChange[] others = [.. row.Columns.Where(column => column.Name != row.KeyName)];
            bool isNew = row.Kind == RowChangeKind.Inserted;
            row = row with { Table = pattern, Columns = isNew ? [new(row.KeyName, Old: null, row.Table), .. others] : others };
        }

        // A lock may have the same pattern as the data that it guards.
        bool isData = _data.TryGetValue(row.Table, out KeyLife life) && (life != KeyLife.Permanent || row.Life == life);
        return isData ? row with { Life = life } : null;
    }

    // Like a sequence of SQL, a counter that numbers new rows may skip a number after a fault.
    private bool TryAddSequence(string pattern, RequestOutcome[] references)
    {
        IEnumerable<(string, string)>? common = null;
        bool mayBeChance = true;
        foreach (RequestOutcome outcome in references.Where(static outcome => Statuses.IsSuccess(outcome.Status)))
        {
            if (KeyUsage.CellsOf(outcome.Rows.Where(row => row.Table == pattern)).ToArray() is [{ Old: var old, New: { } number }])
            {
                // A sequence that has grown by n has numbered n values. A second counter that is equal by chance has only one.
                decimal? taken = Values.NumberOf(number) - Values.NumberOf(old ?? "0");
                IEnumerable<(string, string)> places =
                    from one in CellsOf(outcome)
                    where one.Subject != pattern
                    group FinalNumber().Match(one.Cell.New ?? string.Empty).Groups[1].Value by (one.Subject, one.Cell.Name) into numbers
                    where numbers.Contains(number) && numbers.Count() >= taken
                    select numbers.Key;
                common = common?.Intersect(places) ?? places;
                mayBeChance &= number == "1";
            }
        }

        (string, string)[] numbered = [.. common ?? []];
        _numbered.UnionWith(numbered);
        _provenSequences.UnionWith(numbered is [] || mayBeChance ? [] : [pattern]);
        return numbered is not [];
    }
}
