// The start never depends on the real date, so a seed gives the same run on any day.

using System.Globalization;
using SimGraph.Hosting.Running;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Model.Plans;

/// <summary>The date on which a run starts, and the virtual time that it may last.</summary>
internal sealed record RunCalendar
{
    /// <summary>Idle time costs nothing, so by default the number of steps limits a run.</summary>
    public static readonly TimeSpan DurationMax = TimeSpan.FromDays(3650);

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

    /// <exception cref="FormatException">A value is out of its range.</exception>
    public static RunCalendar Of(DateTimeOffset? start, TimeSpan? duration) =>
        start?.UtcDateTime.Year is < 1971 or > 8999 ? throw new FormatException("the start must be in the years 1971 to 8999")
        : duration <= TimeSpan.Zero || duration > DurationMax
            ? throw new FormatException("the duration must be positive, and at most ten years")
        : new RunCalendar { ChosenStart = start?.ToUnixTimeSeconds(), Duration = duration };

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
    }

    /// <summary>The variable that gives all machines a time zone with the boundary, if it needs one.</summary>
    public string[] Variables() => Boundary is DateBoundary.SummerTimeBegins or DateBoundary.SummerTimeEnds ? ["TZ=Europe/Berlin"] : [];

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
            DateBoundary.Midnight => first.AddDays(1) - UntilBoundary,
            DateBoundary.EndOfMonth => first.AddDays(1 - first.Day).AddMonths(1) - UntilBoundary,
            DateBoundary.EndOfYear => first.AddDays(1 - first.DayOfYear).AddYears(1) - UntilBoundary,
            _ => NextClockChange(first, Boundary == DateBoundary.SummerTimeBegins ? 3 : 10) - UntilBoundary,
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

    // The European Union changes its clocks on the last Sunday of March and of October, at 01:00 UTC.
    private static DateTimeOffset NextClockChange(DateTimeOffset after, int month)
    {
        for (int year = after.Year; ; year++)
        {
            var last = new DateTimeOffset(year, month, 31, 1, 0, 0, TimeSpan.Zero);
            DateTimeOffset sunday = last.AddDays(-(int)last.DayOfWeek);
            if (sunday > after)
            {
                return sunday;
            }
        }
    }
}
