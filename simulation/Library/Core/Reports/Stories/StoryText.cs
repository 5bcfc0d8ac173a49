using System.Globalization;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Formats the parts of a report's lines.</summary>
internal static partial class StoryText
{
    /// <summary>Removes secrets, terminal escapes and other control characters, and limits the length.</summary>
    public static string Printable(string text, int lengthMax) =>
        Clip(SafeText.Of(Controls().Replace(text.Replace('\t', ' '), string.Empty)).TrimEnd(), lengthMax);

    /// <summary>Shortens a text, by default in the middle: a statement ends with its values, and a list with its latest entries.</summary>
    public static string Clip(string text, int lengthMax, double headShare = 0.5)
    {
        if (text.Length <= lengthMax)
        {
            return text;
        }

        int head = (int)((lengthMax - 1) * headShare);
        int tail = text.Length - (lengthMax - head - 1);
        head -= char.IsLowSurrogate(text[head]) ? 1 : 0;
        tail += char.IsLowSurrogate(text.ElementAtOrDefault(tail)) ? 1 : 0;
        return $"{text[..head]}…{text[tail..]}";
    }

    public static string FirstLine(string text) => text.AsSpan().IndexOfAny('\r', '\n') is >= 0 and var end ? text[..end] : text;

    public static string ShapeOf(string text) => Numbers().Replace(text, "…");

    public static IEnumerable<string> NumbersOf(string text) => Numbers().Matches(text).Select(static match => match.Value);

    public static string Seconds(TimeSpan time) => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.000} s");

    public static string Count(long number, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{number} {noun}{(number == 1 ? string.Empty : "s")}");

    // A power loss leaves zeros in files. SafeText shows them, or a parser's complaint about such text would seem to be about valid text.
    [GeneratedRegex(@"\e\[[0-?]*[ -/]*[@-~]|[\p{Cc}\p{Cf}\p{Zl}\p{Zp}-[\x00]]")]
    private static partial Regex Controls();

    [GeneratedRegex(@"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|-?[0-9]+")]
    private static partial Regex Numbers();
}
