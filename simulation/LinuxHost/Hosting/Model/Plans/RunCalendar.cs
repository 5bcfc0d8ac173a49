// With the profiles swarm and brutal, a quarter of the seeds start up to a minute before midnight, the end of a month or year, or a change
// of daylight saving time, in Berlin unless --time-zone names a zone. --start switches that off.

using System.Globalization;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Running;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;

// The start never depends on the real date, so a seed gives the same run on any day.


namespace SimGraph.Hosting.Model.Plans;

/// <summary>The date on which a run starts, the virtual time that it may last, and the time zone and culture of its programs.</summary>
internal sealed partial record RunCalendar
{
    /// <summary>Idle time costs nothing, so by default the number of steps limits a run.</summary>
    public static readonly TimeSpan DurationMax = TimeSpan.FromDays(3650);

    /// <summary>The name of the invariant culture in options.</summary>
    public const string Invariant = "invariant";

    private const int RunsPerBoundary = 4;

    /// <summary>The time from the start of the last program to the boundary is at most 2 to this power, in milliseconds.</summary>
    private const int LeadBits = 16;

    /// <summary>The start that the user has chosen, in seconds since 1970. Without one, the seed may move the start.</summary>
    [KeptInShrinking]
    public long? ChosenStart { get; init; }

    /// <summary>The first day on which the programs' certificates are valid, counted from <see cref="World.Epoch"/>.</summary>
    [KeptInShrinking]
    public int FirstDay { get; init; }

    [KeptInShrinking]
    public TimeSpan? Duration { get; init; }

    /// <summary>The run starts shortly before the next such boundary.</summary>
    public DateBoundary Boundary { get; init; }

    [KeptInShrinking]
    public TimeSpan UntilBoundary { get; init; }

    /// <summary>The time zone that the user has chosen. The boundaries are those of this zone.</summary>
    [KeptInShrinking]
    public string? TimeZone { get; init; }

    /// <summary>The culture that the user has chosen.</summary>
    [KeptInShrinking]
    public string? Culture { get; init; }

    /// <summary>The time zone that the seed has chosen for the process of the tests. Their services keep that of a container.</summary>
    public string? TimeZoneOfTests { get; init; }

    /// <summary>The culture that the seed has chosen for the process of the tests.</summary>
    public string? CultureOfTests { get; init; }

    /// <exception cref="UsageException">A value is out of its range.</exception>
    public static RunCalendar Of(DateTimeOffset? start, TimeSpan? duration) =>
        start?.UtcDateTime.Year is < 1971 or > 8999 ? throw new UsageException("the start must be in the years 1971 to 8999")
        : duration <= TimeSpan.Zero || duration > DurationMax
            ? throw new UsageException("the duration must be positive, and at most ten years")
        : new RunCalendar { ChosenStart = start?.ToUnixTimeSeconds(), Duration = duration };

    /// <summary>Returns the calendar with the user's time zone and culture. Null leaves the choice to the seed.</summary>
    /// <exception cref="UsageException">The zone is unknown, or the name of the culture is malformed.</exception>
    public RunCalendar In(string? timeZone, string? culture)
    {
        if (timeZone is not null && !(TimeZoneInfo.TryFindSystemTimeZoneById(timeZone, out TimeZoneInfo? zone) && zone.HasIanaId))
        {
            string remedy = RegionalData.HasTimeZones ? "use a name such as UTC or Europe/Berlin" : "install tzdata";
            throw new UsageException($"this machine has no time zone '{timeZone}'; {remedy}");
        }

        if (culture is not (null or Invariant) && !CultureName().IsMatch(culture))
        {
            throw new UsageException($"'{culture}' is not the name of a culture, such as de-DE or {Invariant}");
        }

        if (culture is not (null or Invariant) && !RegionalData.HasIcu)
        {
            throw new UsageException($"the culture {culture} needs ICU, which this machine lacks: install libicu");
        }

        return this with { TimeZone = timeZone is null ? null : TimeZoneInfo.FindSystemTimeZoneById(timeZone).Id, Culture = culture };
    }

    /// <summary>The options of <c>simgraph host</c> that make the user's choices again.</summary>
    public IEnumerable<string> Options()
    {
        if (ChosenStart is not null)
        {
            yield return string.Create(CultureInfo.InvariantCulture, $"--start {Start():s}Z");
        }

        if (Duration is { } duration)
        {
            yield return string.Create(CultureInfo.InvariantCulture, $"--duration {duration.TotalSeconds:0.###}s");
        }

        if (TimeZone is not null)
        {
            yield return $"--time-zone {TimeZone}";
        }

        if (Culture is not null)
        {
            yield return $"--culture {Culture}";
        }
    }

    /// <summary>The user's time zone, or else one that has the boundary; null for UTC.</summary>
    public string? TimeZoneOfMachines() =>
        TimeZone ?? (Boundary is DateBoundary.SummerTimeBegins or DateBoundary.SummerTimeEnds ? "Europe/Berlin" : null);

    public DateTimeOffset Start()
    {
        if (ChosenStart is { } seconds)
        {
            return DateTimeOffset.FromUnixTimeSeconds(seconds);
        }

        DateTimeOffset first = World.Epoch.AddDays(FirstDay);
        return Boundary switch
        {
            DateBoundary.None => first,
            DateBoundary.Midnight => LocalMidnight(first.AddDays(1)) - UntilBoundary,
            DateBoundary.EndOfMonth => LocalMidnight(first.AddDays(1 - first.Day).AddMonths(1)) - UntilBoundary,
            DateBoundary.EndOfYear => LocalMidnight(first.AddDays(1 - first.DayOfYear).AddYears(1)) - UntilBoundary,
            _ => NextClockChange(first) - UntilBoundary,
        };
    }

    /// <summary>Places the run within the validity of the certificates, and in some runs just before a boundary.</summary>
    /// <param name="choices">Draws the boundary.</param>
    /// <param name="profile">Only the profiles with many faults have boundaries.</param>
    /// <param name="workloadStart">The virtual time at which the last program starts.</param>
    /// <param name="certificates">When the programs' certificates are valid.</param>
    public RunCalendar Draw(PlanChoices choices, string profile, TimeSpan workloadStart, CertificateValidity certificates)
    {
        if (ChosenStart is not null)
        {
            return this;
        }

        RunCalendar usual = this with { FirstDay = (int)Math.Ceiling((certificates.From - World.Epoch).TotalDays) };
        if (profile is not (Profiles.Swarm or Profiles.Brutal) || choices.Draw("date", RunsPerBoundary) != RunsPerBoundary - 1)
        {
            return usual;
        }

        // Short and long workloads both cross the boundary in some runs.
        int lead = choices.Draw("date.lead", 2 << choices.Draw("date.lead.bits", LeadBits));
        RunCalendar moved = usual with
        {
            Boundary = DateBoundary.Midnight + choices.Draw("date.boundary", (int)DateBoundary.SummerTimeEnds),
            UntilBoundary = workloadStart + TimeSpan.FromMilliseconds(lead),
        };
        return moved.Start().AddDays(1) < certificates.Until ? moved : usual;
    }

    [GeneratedRegex(@"\A[A-Za-z]{2,3}(-[A-Za-z0-9]{2,8}){0,3}\z")]
    private static partial Regex CultureName();

    // A program also falls back on UTC if the machine lacks its zone.
    private TimeZoneInfo Zone() =>
        TimeZoneOfMachines() is { } name && TimeZoneInfo.TryFindSystemTimeZoneById(name, out TimeZoneInfo? zone) ? zone : TimeZoneInfo.Utc;

    private DateTimeOffset LocalMidnight(DateTimeOffset day) => day - Zone().GetUtcOffset(day.DateTime);

    // Returns the next midnight if the zone has no such change within a year.
    private DateTimeOffset NextClockChange(DateTimeOffset after)
    {
        TimeZoneInfo zone = Zone();
        int direction = Boundary == DateBoundary.SummerTimeBegins ? 1 : -1;
        for (DateTimeOffset time = after; time < after.AddMonths(13); time = time.AddDays(1))
        {
            TimeSpan before = zone.GetUtcOffset(time);
            if (zone.GetUtcOffset(time.AddDays(1)).CompareTo(before) == direction)
            {
                while (zone.GetUtcOffset(time) == before)
                {
                    time = time.AddMinutes(15);
                }

                return time;
            }
        }

        return LocalMidnight(after.AddDays(1));
    }
}
