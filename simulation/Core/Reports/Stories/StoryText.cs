using System.Globalization;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Formats the parts of a report's lines.</summary>
internal static partial class StoryText
{
    /// <summary>Removes secrets, terminal escapes and other control characters, and limits the length.</summary>
    public static string Printable(string text, int lengthMax) =>
        Clip(Secrets.Hide(Controls().Replace(text.Replace('\t', ' '), string.Empty)).TrimEnd(), lengthMax);

    /// <summary>Shortens a text in the middle, because a statement ends with its values, and a list with its latest entries.</summary>
    public static string Clip(string text, int lengthMax)
    {
        if (text.Length <= lengthMax)
        {
            return text;
        }

        int head = lengthMax / 2;
        int tail = text.Length - (lengthMax - head - 1);
        return $"{text[..(char.IsLowSurrogate(text[head]) ? head - 1 : head)]}…{text[(char.IsLowSurrogate(text[tail]) ? tail + 1 : tail)..]}";
    }

    public static string FirstLine(string text) => text.AsSpan().IndexOfAny('\r', '\n') is >= 0 and var end ? text[..end] : text;

    public static string ShapeOf(string text) => Numbers().Replace(text, "…");

    public static string Seconds(TimeSpan time) => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.000} s");

    public static string Count(long number, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{number} {noun}{(number == 1 ? string.Empty : "s")}");

    [GeneratedRegex(@"\e\[[0-?]*[ -/]*[@-~]|[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]")]
    private static partial Regex Controls();

    [GeneratedRegex(@"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|-?[0-9]+")]
    private static partial Regex Numbers();
}
