namespace SimGraph.Hosting.Model.Rows;

/// <summary>A committed change of one row.</summary>
/// <param name="Table">The name of its table.</param>
/// <param name="Key">The text of its primary key.</param>
internal sealed record RowChange(string Table, string Key);
