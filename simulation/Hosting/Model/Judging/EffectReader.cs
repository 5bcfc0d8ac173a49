using System.Globalization;
using SimGraph.Hosting.Model.Requests;
using SimGraph.Hosting.Model.Rows;

namespace SimGraph.Hosting.Model.Judging;

/// <summary>Reduces an outcome to what must be equal in each execution. It learns from executions without faults what is not.</summary>
internal sealed class EffectReader
{
    private readonly HashSet<(string Table, RowChangeKind Kind, string Column)> _generated = [];
    private readonly HashSet<string> _unsteady = [];
    private readonly Func<string, bool> _isCompared;
    private readonly bool _comparesNewValues;

    /// <param name="alone">The executions of the request alone.</param>
    /// <param name="orders">Both orders with a partner, or nothing.</param>
    /// <param name="isCompared">Selects the tables.</param>
    public EffectReader(RequestOutcome[] alone, RequestOutcome[] orders, Func<string, bool> isCompared)
    {
        (_isCompared, _comparesNewValues) = (isCompared, alone.Length > 1);
        _generated.UnionWith(VaryingColumnsOf(alone));

        // A partner's value may also depend on the order. That is assumed for numbers, and for the columns that both requests write.
        var own = alone.SelectMany(CellsOf).Select(static cell => cell.Place).ToHashSet();
        own.UnionWith(orders.SelectMany(CellsOf).Where(static one => GrowthOf(one.Column) is not null).Select(static one => one.Place));
        _generated.UnionWith(VaryingColumnsOf(orders).Except(own));

        Effect[] effects = Array.ConvertAll(alone, Read);
        _unsteady.UnionWith(
            effects.SelectMany(one => one.DifferenceTo(effects[0]).Parts).Select(static one => one.Row?.Table ?? one.Place));
    }

    /// <summary>The tables and calls that are omitted, because their changes differ even without a fault.</summary>
    public string[] Unsteady => [.. _unsteady.Order(StringComparer.Ordinal)];

    public Effect Read(RequestOutcome outcome) => new([
        .. outcome.Rows.GroupBy(static row => row.Table).Where(table => _isCompared(table.Key) && !_unsteady.Contains(table.Key))
            .SelectMany(table => table.SelectMany(PartsOf)),
        .. outcome.Effects.Where(call => !_unsteady.Contains(call)).Select(static call => new EffectPart(call, string.Empty, Row: null)),
    ]);

    private static IEnumerable<((string, RowChangeKind, string) Place, ColumnChange Column)> CellsOf(RequestOutcome outcome) =>
        outcome.Rows.SelectMany(static row => row.Columns.Select(column => ((row.Table, row.Kind, column.Name), column)));

    private static IEnumerable<(string, RowChangeKind, string)> VaryingColumnsOf(RequestOutcome[] outcomes) =>
        outcomes.SelectMany(static outcome => CellsOf(outcome).GroupBy(
                static cell => cell.Place,
                static cell => cell.Column.New,
                static (place, values) => (Place: place, Values: string.Join('\0', values.Order(StringComparer.Ordinal)))))
            .Distinct().CountBy(static column => column.Place).Where(static count => count.Value > 1).Select(static count => count.Key);

    private static decimal? NumberOf(string? text) =>
        decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal number)
        && Math.Abs(number) < long.MaxValue ? number : null;

    private static decimal? GrowthOf(ColumnChange column) =>
        Conventions.IsCode(column.Name) ? null : NumberOf(column.New) - NumberOf(column.Old);

    // The current time in place of an earlier one only records an access. In place of null, it is a new state, such as a revocation.
    private bool IsTouch(RowChange row, ColumnChange column) => Conventions.IsVersion(column.Name)
        || (Conventions.IsTime(column.Name, column.Old) && Conventions.IsTime(column.Name, column.New)
            && (!_comparesNewValues || _generated.Contains((row.Table, row.Kind, column.Name))));

    private IEnumerable<EffectPart> PartsOf(RowChange row)
    {
        ColumnChange[] columns = [.. row.Columns.Where(static column => !Conventions.IsBookkeeping(column.Name))];
        string place = $"{row.Kind} {row.Table} {(row.Kind == RowChangeKind.Inserted ? null : Conventions.Mask(row.Key))}";
        if (row.Kind != RowChangeKind.Updated)
        {
            // A single execution does not reveal which values of a new row are generated.
            IEnumerable<ColumnChange> compared = columns.Where(column => _comparesNewValues || Conventions.IsState(column.Name));
            string values = string.Join('\0', compared.Select(column => ValueOf(row, column)));
            ColumnChange[] steady = Array.FindAll(columns, column => ValueOf(row, column) != Conventions.AnyValue);
            return [new EffectPart(place, values, row) { Columns = steady }];
        }

        return from column in columns
               where !IsTouch(row, column)
               let value = ValueOf(row, column)
               select new EffectPart($"{place} {column.Name}", value, row)
               {
                   Columns = [column], Growth = value == Conventions.AnyValue ? null : GrowthOf(column),
               };
    }

    private string ValueOf(RowChange row, ColumnChange column)
    {
        if (column.New is not { } value)
        {
            return "NULL";
        }

        bool isGenerated = column.IsSerial || _generated.Contains((row.Table, row.Kind, column.Name));
        return isGenerated || Conventions.IsTime(column.Name, value) ? Conventions.AnyValue : Conventions.Mask(value);
    }
}
