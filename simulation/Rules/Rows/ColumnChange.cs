namespace SimGraph.Rules.Rows;

/// <summary>The whole value of a column before and after a change, as text. It may be a secret.</summary>
internal sealed record ColumnChange(string Name, string? Old, string? New)
{
    /// <summary>Whether the database numbers the rows in this column.</summary>
    public bool IsSerial { get; init; }

    /// <summary>The <see cref="RowChange.Table"/> to which a foreign key of this column refers.</summary>
    public string? References { get; init; }

    /// <summary>The name of <see cref="Old"/> in the enum that the column stores. Only the output may use it.</summary>
    public string? OldName { get; init; }

    /// <summary>Like <see cref="OldName"/>, for <see cref="New"/>.</summary>
    public string? NewName { get; init; }

    /// <summary>Whether its value numbers its own row, or refers to another.</summary>
    public bool IsKey => IsSerial || References is not null;
}
