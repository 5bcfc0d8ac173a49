using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Effects;

/// <summary>Reduces an outcome to what must be equal in each execution. It learns from executions without faults what is not.</summary>
internal sealed class EffectReader
{
    private readonly Dictionary<RequestOutcome, Effect> _effects = new(ReferenceEqualityComparer.Instance);
    private readonly HashSet<(string Name, RowChangeKind? Kind)> _unsteady = [];
    private readonly Masks _keys = new();
    private readonly Masks _values = new();
    private readonly Deadlines _deadlines = new();
    private readonly HashSet<string> _keptTouches = [];
    private readonly Func<string, bool> _isOmitted;
    private readonly bool _hasSingleExecution;

    /// <param name="groups">The executions without faults. Those of a group have sent the same requests.</param>
    /// <param name="isOmitted">Whether the changes of a table are left out.</param>
    /// <param name="command">An execution of the request alone; null for a query.</param>
    /// <param name="keys">The keys of Redis that count; null for none.</param>
    public EffectReader(
        IReadOnlyList<RequestOutcome[]> groups, Func<string, bool> isOmitted, RequestOutcome? command, ComparedKeys? keys = null)
    {
        ComparedKeys = keys ?? new ComparedKeys([]);
        _isOmitted = isOmitted;
        _hasSingleExecution = groups.All(static group => group.Length == 1);
        foreach (RequestOutcome[] group in groups)
        {
            _keys.Learn(group.Select(outcome => ComparedKeys.RowsOf(outcome).Select(static row => (KindOf(row), (string?)row.Key))));
        }

        foreach (RequestOutcome[] group in groups)
        {
            _values.Learn(group.Select(ValuesOf));
            Array.ForEach(group, LearnDeadlines);
        }

        // If a request only replaces a time, that is its purpose.
        if (command is not null && ReadAll(command).IsEmpty)
        {
            _keptTouches.UnionWith(ValuesOf(command).Select(static one => one.Place));
        }

        foreach (RequestOutcome[] group in groups)
        {
            Effect[] effects = Array.ConvertAll(group, ReadAll);
            IEnumerable<EffectPart> varying = effects.SelectMany(effect => effect.DifferenceTo(effects[0]).Parts);
            _unsteady.UnionWith(varying.Select(static part => (part.Name, part.Row?.Kind)));
        }
    }

    public ComparedKeys ComparedKeys { get; }

    /// <summary>What is omitted, because some executions without a fault change it and others do not.</summary>
    public string[] Unsteady => [.. _unsteady.Select(static one => one.Name).Distinct().Order(StringComparer.Ordinal)];

    public Effect Read(RequestOutcome outcome)
    {
        if (!_effects.TryGetValue(outcome, out Effect? effect))
        {
            effect = _effects[outcome] = ReadAll(outcome).Where(part => !_unsteady.Contains((part.Name, part.Row?.Kind)));
        }

        return effect;
    }

    /// <summary>Returns the names of the cells that are not compared in full.</summary>
    public IEnumerable<string> GeneratedIn(RequestOutcome outcome) =>
        from change in MaskedChangesOf(outcome)
        from cell in change.Cells
        where cell.Mask != Mask.None && cell.Deadline is null
        select $"{change.Subject}.{cell.Name}";

    private static string KindOf(RowChange row) => $"{row.Kind} {row.Table}";

    private static string PlaceOf(Change change, Cell cell) => $"{change.Place}\0{cell.Name}";

    // The current time in place of an earlier one only records an access. In an empty cell, it is a new state, such as a revocation.
    private static bool IsTouch(Cell cell)
    {
        bool wasTime = Values.TimeOf(cell.Old) is { Year: > 1 };
        return cell.IsTimestamp ? wasTime || Values.NumberOf(cell.Old) > 0 : wasTime && Masks.Apply(cell.Mask, cell.Old) == cell.Compared;
    }

    private IEnumerable<EffectPart> PartsOf(Change change)
    {
        if (change.Row is { Kind: RowChangeKind.Updated })
        {
            return change.Cells.Where(cell => !IsTouch(cell) || _keptTouches.Contains(PlaceOf(change, cell)))
                .Select(cell => new EffectPart(change.Subject, PlaceOf(change, cell), [cell]) { Row = change.Row });
        }

        return [new EffectPart(change.Subject, change.Place, [.. change.Cells]) { Row = change.Row, Call = change.Call }];
    }

    // SQLite gives the same numbers again after a restore, so executions do not reveal that they are generated.
    private static Func<Cell, bool> NamesNewRowOf(RequestOutcome outcome)
    {
        var keys = outcome.Rows
            .Where(static row => row.Kind == RowChangeKind.Inserted)
            .Where(static row => row.Columns.Any(static column => column.IsSerial) || Guid.TryParse(row.Key, out _))
            .Select(static row => ((string?)row.Table, (string?)row.Key))
            .ToHashSet();
        return cell => cell.Column is { } column && (column.IsSerial || keys.Contains((column.References, cell.New)));
    }

    private static IEnumerable<Cell> CellsOf(ColumnChange column) =>
        Documents.Compare(column.Name, column.Old, column.New)
            .Select(cell => cell.Name == column.Name ? cell with { Column = column } : cell);

    private static Change ChangeOf(ObservedCall call) => new(call.Effect!, call.Effect!, Documents.Of(call)) { Call = call };

    private Change ChangeOf(RowChange row)
    {
        string? key = row.Kind == RowChangeKind.Inserted ? null : Masks.Apply(_keys.At(KindOf(row)) ?? Mask.None, row.Key);
        IEnumerable<ColumnChange> columns = row switch
        {
            { Kind: not RowChangeKind.Deleted } => row.Columns,

            // Only its values identify a deleted row that has no key, or an element of a list or a set.
            { Key: "" } or { Life: not null } => row.Columns.Select(static column => column with { Old = null, New = column.Old }),
            _ => [],
        };
        return new Change(row.Table, $"{KindOf(row)} {key}", columns.SelectMany(CellsOf)) { Row = row };
    }

    private IEnumerable<Change> ChangesOf(RequestOutcome outcome) =>
        from change in ComparedKeys.RowsOf(outcome).Select(ChangeOf).Concat(outcome.Effects.Select(ChangeOf))
        where !_isOmitted(change.Subject)
        select change;

    // A reference to a new row says nothing about the references to existing rows in the same column.
    private IEnumerable<(string Place, string? Value)> ValuesOf(RequestOutcome outcome)
    {
        Func<Cell, bool> namesNewRow = NamesNewRowOf(outcome);
        return from change in ChangesOf(outcome)
               from cell in change.Cells
               where !namesNewRow(cell)
               select (PlaceOf(change, cell), cell.New);
    }

    private void LearnDeadlines(RequestOutcome outcome)
    {
        foreach ((string place, string? value) in ValuesOf(outcome).Where(one => _values.At(one.Place) != Mask.None))
        {
            _deadlines.Learn(place, Values.SecondsUntil(value, outcome.ClockTicks));
        }
    }

    private Effect ReadAll(RequestOutcome outcome) => new(MaskedChangesOf(outcome).SelectMany(PartsOf));

    private IEnumerable<Change> MaskedChangesOf(RequestOutcome outcome)
    {
        Func<Cell, bool> namesNewRow = NamesNewRowOf(outcome);
        return ChangesOf(outcome).Select(change => change with { Cells = change.Cells.Select(cell => Masked(change, cell)) });

        Cell Masked(Change change, Cell cell)
        {
            string place = PlaceOf(change, cell);
            bool isGeneratedKey = namesNewRow(cell) || ComparedKeys.IsNumbered(change.Subject, cell);
            Mask mask = isGeneratedKey ? Mask.All : _values.At(place) ?? Guess(change, cell);
            decimal? seconds = mask == Mask.None ? null : Values.SecondsUntil(cell.New, outcome.ClockTicks);
            if (change.Row?.Kind == RowChangeKind.Updated && _deadlines.Describe(place, seconds) is { } deadline)
            {
                return cell with { Mask = mask, Deadline = deadline };
            }

            return Values.IsNear(seconds) ? cell with { Mask = Mask.All, IsTimestamp = true } : cell with { Mask = mask };
        }
    }

    /// <summary>Chooses a mask by the form of a value, if no two fault-free executions have written that value for comparison.</summary>
    private Mask Guess(Change change, Cell cell)
    {
        if (_hasSingleExecution && change.Row?.Kind != RowChangeKind.Updated)
        {
            return Mask.All;
        }

        return Masks.Apply(Mask.Tokens, cell.New) == cell.New ? Mask.None : Mask.Tokens;
    }

    private sealed record Change(string Subject, string Place, IEnumerable<Cell> Cells)
    {
        public RowChange? Row { get; init; }

        public ObservedCall? Call { get; init; }
    }
}
