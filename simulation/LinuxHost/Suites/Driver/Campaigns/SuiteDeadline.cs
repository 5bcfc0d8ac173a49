namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>
/// Divides the time limit of a command among its assemblies and their stages. Each part is taken from what is left when it begins, so an
/// early end benefits the later parts, and a late one does not move the end of the command.
/// </summary>
internal sealed class SuiteDeadline(TimeSpan limit, TimeProvider clock)
{
    // Parts of the overtime. The rest is for shrinking.
    private const double FirstRunsPart = 0.2;
    private const double ExplorationPart = 0.25;

    private static readonly TimeSpan Overtime = TimeSpan.FromSeconds(25);
    private static readonly TimeSpan OpeningMax = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan TestingMin = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan TimerMax = TimeSpan.FromDays(30);

    private readonly long _start = clock.GetTimestamp();
    private TimeSpan _opening;

    /// <summary>The time between the end of the build and the creation of this instance.</summary>
    public TimeSpan Preparation { get; init; }

    /// <summary>Whether filling the caches of this machine counts toward the limit. It never takes the last seconds of the limit.</summary>
    public bool CountsPreparation { get; init; }

    /// <summary>The part of the remaining time that belongs to the current assembly.</summary>
    public double Share { get; set; } = 1;

    /// <summary>How long listing the tests may take. An assembly that begins later could not run any.</summary>
    public TimeSpan Listing => Min(TimerMax, Left(FirstRunsPart + ExplorationPart));

    /// <summary>A first run matters more than further seeds, so it can use time of the later assemblies.</summary>
    public TimeSpan FirstRuns => Max(Left(FirstRunsPart), Listing / 2) * Math.Min(2 * Share, WithHalfOfOthers);

    public TimeSpan Review => Min(Min(TimerMax, Max(Overtime, limit / 10)), Left(1) * WithHalfOfOthers);

    private TimeSpan CountedPreparation =>
        CountsPreparation ? Min(Preparation + _opening, Max(TimeSpan.Zero, limit - TestingMin)) : TimeSpan.Zero;

    private double WithHalfOfOthers => (1 + Share) / 2;

    /// <summary>The time for further runs, after first runs of this length.</summary>
    public TimeSpan Exploration(TimeSpan firstRuns)
    {
        TimeSpan own = ((Left(0) + firstRuns) * Share) - firstRuns;
        return Max(own, Min(Min(limit, Overtime) / 2, Listing) * Share);
    }

    /// <summary>Opening an assembly is slow only when it fills a cache of this machine once, which is part of the preparation.</summary>
    public T Open<T>(Func<T> open)
    {
        long start = clock.GetTimestamp();
        T opened = open();
        _opening += Max(TimeSpan.Zero, clock.GetElapsedTime(start) - OpeningMax);
        return opened;
    }

    private static TimeSpan Max(TimeSpan first, TimeSpan second) => first > second ? first : second;

    private static TimeSpan Min(TimeSpan first, TimeSpan second) => first < second ? first : second;

    private TimeSpan Left(double partOfOvertime) =>
        Max(TimeSpan.Zero, limit + (Overtime * partOfOvertime) + _opening - CountedPreparation - clock.GetElapsedTime(_start));
}
