namespace SimGraph.Transfer.Cells;

/// <summary>The type names in a CSV header: those of neo4j-admin, plus <c>json</c>.</summary>
internal static class CellKinds
{
    private const string Array = "[]";

    /// <summary>Parses a type name from a header.</summary>
    /// <exception cref="FormatException">The type is unknown.</exception>
    public static CellKind Of(string column, string name)
    {
        bool isArray = name.EndsWith(Array, StringComparison.Ordinal);
        string one = (isArray ? name[..^Array.Length] : name).ToUpperInvariant();
        return (one, isArray) switch
        {
            ("STRING" or "CHAR" or "DATE" or "TIME" or "LOCALTIME" or "LOCALDATETIME" or "DURATION" or "POINT", _) =>
                isArray ? CellKind.Texts : CellKind.Text,
            ("INT" or "INTEGER" or "LONG" or "SHORT" or "BYTE", _) => isArray ? CellKind.Integers : CellKind.Integer,
            ("FLOAT" or "DOUBLE", _) => isArray ? CellKind.Numbers : CellKind.Number,
            ("BOOLEAN" or "BOOL", _) => isArray ? CellKind.Booleans : CellKind.Boolean,
            ("DATETIME", false) => CellKind.Time,
            ("JSON", false) => CellKind.Json,
            _ => throw new FormatException(
                $"column '{column}': there is no type '{name}'; there are string, long, double, boolean, datetime and json, and arrays "
                    + "such as string[]"),
        };
    }

    /// <summary>The type name that an export writes for a kind.</summary>
    public static string NameOf(CellKind kind) => kind switch
    {
        CellKind.Text => "string",
        CellKind.Integer => "long",
        CellKind.Number => "double",
        CellKind.Boolean => "boolean",
        CellKind.Time => "datetime",
        CellKind.Json => "json",
        CellKind.Texts => "string[]",
        CellKind.Integers => "long[]",
        CellKind.Numbers => "double[]",
        _ => "boolean[]",
    };
}
