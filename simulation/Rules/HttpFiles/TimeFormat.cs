using System.Globalization;
using System.Text.RegularExpressions;

namespace SimGraph.Rules.HttpFiles;

/// <summary>Formats <c>{{$datetime}}</c>. REST Client has the formats of Day.js, and Visual Studio those of .NET.</summary>
internal static partial class TimeFormat
{
    // A token that only Day.js has, and outside of its brackets none that only .NET has.
    [GeneratedRegex(@"^(?=.*[YDSAa\[])(?>\[[^\]]*\]|[^yf'])*$")]
    private static partial Regex OfDayJs();

    [GeneratedRegex(@"\[[^\]]*\]|YYYY|YY|M{1,4}|DD?|d{1,4}|HH?|hh?|mm?|ss?|SSS|ZZ?|[Aa]")]
    private static partial Regex DayJsToken();

    /// <exception cref="FormatException">The format is malformed.</exception>
    public static string Apply(DateTimeOffset time, string format) => format switch
    {
        "iso8601" => InDotNet(time, "yyyy-MM-ddTHH:mm:ss.fffZ"),
        "rfc1123" => InDotNet(time, "R"),
        _ when OfDayJs().IsMatch(format) => DayJsToken().Replace(format, token => InDayJs(time, token.Value)),
        _ => InDotNet(time, format),
    };

    private static string InDotNet(DateTimeOffset time, string format) => time.ToString(format, CultureInfo.InvariantCulture);

    private static string InDayJs(DateTimeOffset time, string token) => token switch
    {
        ['[', .. var literal, ']'] => literal,
        "A" => InDotNet(time, "tt"),
        "a" => time.Hour < 12 ? "am" : "pm",
        "d" => $"{(int)time.DayOfWeek}",
        "dd" => InDotNet(time, "ddd")[..2],
        "Z" => InDotNet(time, "zzz"),
        "ZZ" => InDotNet(time, "zzz").Remove(3, 1),

        // In .NET, a single letter without a percent sign is a whole standard format.
        _ => InDotNet(time, (token is [_] ? "%" : null) + token.Replace('Y', 'y').Replace('D', 'd').Replace('S', 'f')),
    };
}
