using System.Text.RegularExpressions;

namespace SimGraph.Transfer.Cells;

/// <summary>Converts times, as databases and spreadsheets write them, to RFC 3339.</summary>
internal static partial class CellTime
{
    /// <summary>The default zone, as in neo4j-admin.</summary>
    public const string Utc = "Z";

    /// <summary>
    /// Returns the time in RFC 3339. A cell that is not a time is returned unchanged, so that the caller's parser refuses it.
    /// </summary>
    /// <param name="cell">The text.</param>
    /// <param name="defaultZone">Applies if the text has no zone.</param>
    /// <exception cref="FormatException">The zone has only a name, whose offset depends on the machine's time zone database.</exception>
    public static string ToRfc3339(string cell, string defaultZone)
    {
        if (Time().Match(cell.Trim()) is not { Success: true } time)
        {
            return cell;
        }

        string zone = time.Groups["zone"].Success ? time.Groups["zone"].Value
            : time.Groups["name"].Success ? time.Groups["name"].Value
            : defaultZone;
        string offset = zone.ToUpperInvariant() switch
        {
            "Z" or "UTC" or "GMT" or "ETC/UTC" => Utc,
            ['+' or '-', _, _] => $"{zone}:00",
            ['+' or '-', ..] => zone,
            _ => throw new FormatException($"the zone '{zone}' of '{cell}' is a name: use an offset such as +01:00"),
        };
        string clock = time.Groups["clock"].Success ? time.Groups["clock"].Value : "00:00";
        return $"{time.Groups["date"].Value}T{(clock[1] == ':' ? "0" : string.Empty)}{clock}{offset}";
    }

    [GeneratedRegex(
        @"^(?<date>[0-9]{4}-[0-9]{2}-[0-9]{2})([Tt ](?<clock>[0-9]{1,2}:[0-9]{2}(:[0-9]{2}(\.[0-9]+)?)?)"
            + @" ?(?<zone>[Zz]|UTC|GMT|[+-][0-9]{2}(:?[0-9]{2})?)?(\[(?<name>[^\]]+)\])?)?\z",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex Time();
}
