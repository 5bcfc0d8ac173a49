using System.Globalization;

namespace SimGraph.Rules.Effects;

/// <summary>Reads numbers and times from the text in which databases print them.</summary>
internal static class Values
{
    private const int CodeMax = 9;

    // Wide enough for the local time of any zone.
    private const long NearSeconds = 15 * 60 * 60;

    public static decimal? NumberOf(string? text) =>
        decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal number) && Math.Abs(number) < long.MaxValue
            ? number : null;

    public static DateTimeOffset? TimeOf(string? text) =>
        text is [_, _, _, _, '-', _, _, '-', ..]
        && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out DateTimeOffset time)
            ? time : null;

    /// <summary>Whether it is true or false, in the form of any database.</summary>
    public static bool IsFlag(string? text) => text is "t" or "f" or "0" or "1" || bool.TryParse(text, out _);

    /// <summary>Whether it may name a state: a text, a flag, or a number that is as small as those of an enum.</summary>
    public static bool MayBeLabel(string? text) =>
        NumberOf(text) is { } number ? number is >= -1 and <= CodeMax && number.Scale == 0 : text is not null;

    /// <summary>Returns how far it is from now, as a time in text, in ticks, or in seconds to microseconds since 1970.</summary>
    public static decimal? SecondsUntil(string? text, long nowTicks)
    {
        decimal? ticks = TimeOf(text)?.UtcTicks;
        if (NumberOf(text) is { } number)
        {
            long[] units = [TimeSpan.TicksPerSecond, TimeSpan.TicksPerMillisecond, TimeSpan.TicksPerMicrosecond];
            ticks = units.Select(unit => DateTime.UnixEpoch.Ticks + (number * unit)).Append(number).MinBy(one => Math.Abs(one - nowTicks));
        }

        return (ticks - nowTicks) / TimeSpan.TicksPerSecond;
    }

    public static bool IsNear(decimal? seconds) => seconds is > -NearSeconds and < NearSeconds;

    /// <summary>Returns by how much a number has grown, or by how many ticks a time has.</summary>
    public static decimal? GrowthOf(Cell cell) => cell.Mask != Mask.None || cell.IsKey ? null
        : (NumberOf(cell.New) - NumberOf(cell.Old)) ?? (TimeOf(cell.New) - TimeOf(cell.Old))?.Ticks;
}
