using SimGraph.Rules.Calls;
using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Effects;

/// <summary>An inserted or deleted row, an updated cell, or a call that has changed another server.</summary>
/// <param name="Subject">The table, or the name of the call.</param>
/// <param name="Place">What it changes. All rows that are inserted into one table have the same place.</param>
/// <param name="Cells">The values that are compared.</param>
internal sealed record EffectPart(string Subject, string Place, IReadOnlyList<Cell> Cells)
{
    /// <summary>The result, without generated values.</summary>
    public string Value { get; } = string.Join(
        '\0', Cells.Select(static cell => cell.New is null ? cell.Path : $"{cell.Path}={cell.Compared}").Order(StringComparer.Ordinal));

    public RowChange? Row { get; init; }

    public ObservedCall? Call { get; init; }

    public bool IsCall => Call is not null;

    public bool IsMessage => Call?.IsMessage() == true;

    public bool IsInsertion => Row?.Kind == RowChangeKind.Inserted;

    public bool IsUpdate => Row?.Kind == RowChangeKind.Updated;

    public bool IsDeletion => Row?.Kind == RowChangeKind.Deleted;

    /// <summary>Whether it only gives an empty cell the current time.</summary>
    public bool IsTimestamp => IsUpdate && Cells[0].IsTimestamp;

    /// <summary>See <see cref="Values.GrowthOf"/>.</summary>
    public decimal? Growth => IsUpdate ? Values.GrowthOf(Cells[0]) : null;

    /// <summary>Its subject, with the name of an updated cell.</summary>
    public string Name => IsUpdate ? $"{Subject}.{Cells[0].Name}" : Subject;

    /// <summary>Whether a call writes its table, or is a call like this one.</summary>
    public bool MayBeMadeBy(ObservedCall call) => call.Effect == Subject || TableNames.IsWritten(Subject, call);
}
