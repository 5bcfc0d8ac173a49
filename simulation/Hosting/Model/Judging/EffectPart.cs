using SimGraph.Hosting.Model.Rows;

namespace SimGraph.Hosting.Model.Judging;

/// <summary>An inserted or deleted row, an updated column, or a call that has changed another server.</summary>
/// <param name="Place">What it changes. All rows that are inserted into one table have the same place.</param>
/// <param name="Value">The result, without generated values.</param>
/// <param name="Row">Null for a call.</param>
internal sealed record EffectPart(string Place, string Value, RowChange? Row)
{
    /// <summary>The columns that are compared.</summary>
    public IReadOnlyList<ColumnChange> Columns { get; init; } = [];

    /// <summary>By how much an updated number has grown.</summary>
    public decimal? Growth { get; init; }

    public bool IsCall => Row is null;

    /// <summary>What the place of a published message begins with. That of an HTTP call begins with its method.</summary>
    public const string Publish = "publish ";

    public bool IsMessage => IsCall && Place.StartsWith(Publish, StringComparison.Ordinal);

    public bool IsInsertion => Row?.Kind == RowChangeKind.Inserted;
}
