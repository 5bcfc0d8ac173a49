using System.Globalization;

namespace SimGraph.Soak;

/// <summary>A length of time on the command line, such as <c>500ms</c> or <c>8h</c>.</summary>
internal static class DurationText
{
    /// <summary>Returns null if the text is not a valid duration.</summary>
    public static TimeSpan? TryParse(string text)
    {
        string digits = text.TrimEnd('a', 'b', 'c', 'd', 'h', 'm', 's');
        double? unitSeconds = text[digits.Length..] switch
        {
            "ms" => 0.001,
            "s" or "" => 1,
            "m" => 60,
            "h" => 3600,
            "d" => 86_400,
            _ => null,
        };
        return unitSeconds is { } unit
            && double.TryParse(digits, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out double number)
            && number * unit is > 0 and <= 31_536_000
            ? TimeSpan.FromSeconds(number * unit) : null;
    }
}
