using System.Globalization;
using System.Security.Cryptography;

namespace SimGraph.Rules.Rows;

/// <summary>Compares the rows of stores without a schema, in which each row has its own columns.</summary>
internal static class NamedValues
{
    /// <summary>Returns null if both versions are equal. A missing version is null.</summary>
    public static RowChange? Compare(string table, string keyName, Dictionary<string, string?>? old, Dictionary<string, string?>? now)
    {
        string[] names = [.. (now ?? []).Keys.Union((old ?? []).Keys).Union([keyName])];
        var layout = new TableLayout(table, table, IsReferenced: false);
        layout.Columns.AddRange(names.Select(name => new TableColumn(name, IsKey: name == keyName)));
        return layout.Compare(RowsOf(old), RowsOf(now)).FirstOrDefault();

        string?[][] RowsOf(Dictionary<string, string?>? values) => values is null ? []
            : [Array.ConvertAll(names, name => values.GetValueOrDefault(name) ?? (name == keyName ? string.Empty : null))];
    }

    /// <summary>Stands for bytes that cannot be shown. Secrets could not be recognized in them.</summary>
    public static string Digest(ReadOnlySpan<byte> bytes)
    {
        // A longer number would count as a generated token.
        const uint Range = 1_000_000_000;
        uint hash = BitConverter.ToUInt32(SHA256.HashData(bytes)) % Range;
        return string.Create(CultureInfo.InvariantCulture, $"{bytes.Length} bytes #{hash}");
    }
}
