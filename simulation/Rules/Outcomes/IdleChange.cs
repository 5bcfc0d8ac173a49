using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Outcomes;

/// <summary>A change that a host makes without a request, such as a heartbeat.</summary>
/// <param name="Subject">A table, or the name of a call.</param>
/// <param name="Kind">Null for a call.</param>
/// <param name="Column">The column of an update.</param>
internal sealed record IdleChange(string Subject, RowChangeKind? Kind = null, string? Column = null)
{
    public string Name => Column is null ? Subject : $"{Subject}.{Column}";

    public static IdleChange[] In(RequestOutcome idle) =>
        [.. idle.Rows.SelectMany(In).Union(idle.Effects.Select(static call => new IdleChange(call.Effect!)))];

    /// <summary>Removes such changes from an outcome. The other columns of their tables remain.</summary>
    public static RequestOutcome Remove(IReadOnlyList<IdleChange> idle, RequestOutcome outcome) => idle is [] ? outcome : outcome with
    {
        Rows =
        [
            .. from row in outcome.Rows
               where row.Kind == RowChangeKind.Unknown || In(row).Except(idle).Any()
               select row with { Columns = [.. row.Columns.Where(column => !idle.Contains(new(row.Table, row.Kind, column.Name)))] },
        ],
        Effects = [.. outcome.Effects.Where(call => call.Owner != CallOwners.Background || !idle.Contains(new(call.Effect!)))],
    };

    private static IEnumerable<IdleChange> In(RowChange row) => row.Kind switch
    {
        RowChangeKind.Unknown => [],
        RowChangeKind.Updated => row.Columns.Select(column => new IdleChange(row.Table, row.Kind, column.Name)),
        _ => [new IdleChange(row.Table, row.Kind)],
    };
}
