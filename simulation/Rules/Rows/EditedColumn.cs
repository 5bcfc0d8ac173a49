namespace SimGraph.Rules.Rows;

/// <summary>A column of the row that a <see cref="RowEditor"/> copies.</summary>
/// <param name="Column">The column.</param>
/// <param name="Literal">Its value in SQL.</param>
/// <param name="Type">The name of its type, in lower case.</param>
/// <param name="LengthMax">The most characters that it can hold; null for no limit.</param>
internal sealed record EditedColumn(TableColumn Column, string Literal, string Type, int? LengthMax = null)
{
    public string Sql => TableLayout.Quote(Column.Name);

    public bool IsNumber => Type is "tinyint" or "smallint" or "mediumint" or "int" or "integer" or "bigint" or "numeric" or "decimal";

    /// <summary>Whether copies need no other column to differ in a unique index that has this one.</summary>
    public bool NeverCollides => Column.IsSerial || Literal == "NULL";
}
