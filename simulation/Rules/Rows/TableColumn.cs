namespace SimGraph.Rules.Rows;

/// <summary>A column that can be written. See <see cref="ColumnChange"/> for its properties.</summary>
internal sealed record TableColumn(string Name, bool IsKey = false, bool IsSerial = false, string? References = null);
