using System.Globalization;
using System.Text;
using System.Text.Json;
using SimGraph.Storage.Audit;

namespace SimGraph.Properties.Storage.Audit;

/// <summary>Parses exports as their consumers would, extracting each event's number, actor, action, resource and hash.</summary>
internal static class AuditExportText
{
    // Characters that a spreadsheet treats as the start of a formula.
    private const string FormulaStarts = "=+-@\t\r\n\uFF1D\uFF0B\uFF0D\uFF20";

    public static string Number(AuditRecord record) => record.Sequence.ToString(CultureInfo.InvariantCulture);

    /// <summary>The fields that an export in the given format must contain for a record.</summary>
    public static string[] FieldsOf(AuditRecord record, AuditExportFormat format)
    {
        Func<string, string> shown = format switch
        {
            AuditExportFormat.Csv => WithoutFormulas,
            AuditExportFormat.Syslog => Printable,
            _ => static field => field,
        };
        return [Number(record), shown(record.Actor), shown(record.Action), shown(record.Resource), record.Hash];
    }

    private static string WithoutFormulas(string field)
    {
        StringBuilder text = new(field.Length > 0 && FormulaStarts.Contains(field[0], StringComparison.Ordinal) ? "'" : string.Empty);
        foreach ((int i, char character) in field.Index())
        {
            bool beginsCell = character is not (' ' or '"') && field.AsSpan(0, i).TrimEnd(" \"") is [.., ';' or '\t' or '\r' or '\n'];
            bool isFormula = beginsCell && field[i..].TrimStart('\'') is [> ' ' and char first, ..]
                && FormulaStarts.Contains(first, StringComparison.Ordinal);
            text.Append(isFormula ? "'" : string.Empty).Append(character);
        }

        return text.ToString();
    }

    public static string[] FieldsOf(JsonElement line) =>
    [
        line.GetProperty("seq").GetRawText(), Text(line, "actor"), Text(line, "action"), Text(line, "resource"), Text(line, "hash"),
    ];

    /// <summary>Splits text into lines, each of which must be terminated.</summary>
    public static string[] LinesOf(string text) => text.Length == 0 ? []
        : text[^1] == '\n' ? text[..^1].Split('\n')
        : throw new StorageViolationException("audit.wrong-export", "the last line is not terminated");

    /// <summary>Parses RFC 4180 CSV in which every text is quoted.</summary>
    public static List<string[]> ReadCsv(string text)
    {
        var rows = new List<string[]>();
        var row = new List<string>();
        var field = new StringBuilder();
        bool quoted = false;
        for (int i = 0; i < text.Length; i++)
        {
            char character = text[i];
            if (quoted ? character != '"' : character is not ('"' or ',' or '\r'))
            {
                field.Append(character);
            }
            else if (character == '"')
            {
                bool isDouble = quoted && i + 1 < text.Length && text[i + 1] == '"';
                i += isDouble ? 1 : 0;
                field.Append(isDouble ? "\"" : string.Empty);
                quoted = isDouble || !quoted;
            }
            else
            {
                row.Add(field.ToString());
                field.Clear();
                if (character == '\r')
                {
                    i++;
                    rows.Add([.. row]);
                    row.Clear();
                }
            }
        }

        string[] header = ["seq", "time", "severity", "actor", "action", "resource", "outcome", "details", "previous", "hash"];
        return rows.Count > 0 && rows[0].SequenceEqual(header) && rows.TrueForAll(cells => cells.Length == header.Length)
            && field.Length == 0
            ? [.. rows.Skip(1).Select(static cells => (string[])[cells[0], cells[3], cells[4], cells[5], cells[9]])]
            : throw new StorageViolationException("audit.wrong-export", $"the export is not a valid table: {text}");
    }

    /// <summary>Parses the structured-data parameters of RFC 5424 messages.</summary>
    public static List<string[]> ReadSyslog(string text) => [.. LinesOf(text).Select(static line =>
    {
        if (line.Any(static character => char.IsControl(character)))
        {
            throw new StorageViolationException("audit.wrong-export", $"a message has a control character: {line}");
        }

        return (string[])[Parameter(line, "seq"), Parameter(line, "actor"), Parameter(line, "action"), Parameter(line, "resource"),
            Parameter(line, "hash")];
    })];

    private static string Text(JsonElement line, string member) => line.GetProperty(member).GetString()!;

    private static string Parameter(string line, string name)
    {
        int at = line.IndexOf($" {name}=\"", StringComparison.Ordinal);
        if (at < 0)
        {
            throw new StorageViolationException("audit.wrong-export", $"a message has no parameter {name}: {line}");
        }

        var value = new StringBuilder();
        for (at += name.Length + 3; line[at] != '"'; at++)
        {
            at += line[at] == '\\' ? 1 : 0;
            value.Append(line[at]);
        }

        return value.ToString();
    }

    // Escapes a control character or line separator as # followed by its octal code.
    private static string Printable(string text) => string.Concat(text.Select(static character =>
        char.IsControl(character) || character is '\u2028' or '\u2029' ? $"#{Convert.ToString(character, 8).PadLeft(3, '0')}"
            : character.ToString()));
}
