using System.Globalization;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;

namespace SimGraph.SqlServerStandIn.Schema;

/// <summary>Chooses the type of PostgreSQL that rounds and compares values as the column of SQL Server does.</summary>
internal static class ColumnTypes
{
    /// <summary>Text that is compared in any case. A collation could do that too, but only PostgreSQL 18 allows LIKE with it.</summary>
    public const string Text = "citext";

    private const int SecondDigitsMax = 6;

    /// <summary>Translates a declared type, such as <c>nvarchar(20)</c>. Returns null for an unknown one.</summary>
    public static string? Translate(string declared) => Split(declared) switch
    {
        ["char" or "nchar" or "varchar" or "nvarchar" or "text" or "ntext", ..] => Text,
        ["decimal" or "numeric" or "dec"] => "numeric(18,0)",
        ["decimal" or "numeric" or "dec", .. var digits] => $"numeric({string.Join(',', digits)})",
        ["money"] => "numeric(19,4)",
        ["smallmoney"] => "numeric(10,4)",
        ["datetime" or "datetime2" or "smalldatetime", ..] => "timestamp",
        ["datetimeoffset", ..] => "timestamptz",
        ["bit" or "tinyint" or "smallint" or "int"] => "integer",
        [("date" or "time" or "bigint" or "float" or "real") and var same, ..] => same,
        ["uniqueidentifier"] => "uuid",
        _ => null,
    };

    public static void Translate(IMutableProperty column, string? collationOfModel)
    {
        string declared = $"{column.RemoveAnnotation(RelationalAnnotationNames.ColumnType)?.Value}";
        string collation = $"{column.RemoveAnnotation(RelationalAnnotationNames.Collation)?.Value ?? collationOfModel}";
        string? translated = Translate(declared);
        Type stored = column.GetValueConverter()?.ProviderClrType ?? column.GetProviderClrType() ?? column.ClrType;
        stored = Nullable.GetUnderlyingType(stored) ?? stored;
        if (stored == typeof(string) || (stored.IsEnum && translated == Text))
        {
            SetText(column, declared, collation);
        }
        else if (stored == typeof(decimal) && translated?.StartsWith("numeric", StringComparison.Ordinal) == true)
        {
            column.SetColumnType(declared.Contains('(') || column.GetPrecision() is null ? translated : null);
        }
        else if (stored == typeof(decimal))
        {
            column.SetColumnType(column.GetPrecision() is null && translated is null ? "numeric(18,2)" : null);
        }
        else if (stored == typeof(DateTime) && translated == "date")
        {
            column.SetColumnType(translated);
        }
        else if (stored == typeof(ulong) && column.IsConcurrencyToken)
        {
            column.SetColumnType("bigint");
        }
        else if (column.GetPrecision() > SecondDigitsMax)
        {
            column.SetPrecision(null);
        }
    }

    private static void SetText(IMutableProperty column, string declared, string collation)
    {
        bool comparesCase = collation.ToUpperInvariant().Split('_').Any(static part => part is "CS" or "BIN" or "BIN2");
        column.SetColumnType(comparesCase ? "text" : Text);
        if (Split(declared) is [_, var size] && Translate(declared) == Text)
        {
            column.SetMaxLength(int.TryParse(size, CultureInfo.InvariantCulture, out int length) ? length : null);
        }
    }

    private static string[] Split(string declared) =>
        declared.ToLowerInvariant().Split(['(', ')', ',', ' ', '[', ']', '"'], StringSplitOptions.RemoveEmptyEntries);
}
