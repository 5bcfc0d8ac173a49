using System.Globalization;

namespace SimGraph.Rules.Effects;

/// <summary>Compares generated times in the near future by their distance from the clock, because their dates are all equal.</summary>
internal sealed class Deadlines
{
    // Longer than a trial with its retries.
    private const int ToleranceSeconds = 600;

    private readonly Dictionary<string, List<decimal>> _distances = [];

    /// <summary>Notes a time that an execution without faults has written.</summary>
    public void Learn(string place, decimal? seconds)
    {
        if (seconds is { } distance and > 1 && Nearest(place, distance) is null)
        {
            _distances[place] = [.. At(place), distance];
        }
    }

    /// <summary>Returns a text such as <c>now + 120 min</c>, or null if the time is no deadline.</summary>
    public string? Describe(string place, decimal? seconds)
    {
        if (seconds is not { } distance || !At(place).Append(distance).Any(static one => one > 1 && Values.IsNear(one)))
        {
            return null;
        }

        decimal minutes = Math.Ceiling((Nearest(place, distance) ?? distance) / 60);
        return minutes > 0 ? string.Create(CultureInfo.InvariantCulture, $"now + {minutes} min") : null;
    }

    private List<decimal> At(string place) => _distances.GetValueOrDefault(place) ?? [];

    private decimal? Nearest(string place, decimal seconds) => (
        from known in At(place)
        let error = Math.Abs(known - seconds)
        where error <= ToleranceSeconds
        orderby error
        select (decimal?)known).FirstOrDefault();
}
