namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

/// <summary>Decides how long a run may take before it is set aside.</summary>
/// <param name="options">The limits.</param>
/// <param name="startUp">The time that listing the tests has taken, which shows how slow a new process is on this machine now.</param>
internal sealed class RunTimeouts(SuiteOptions options, TimeSpan startUp)
{
    /// <summary>A run of this age is named in the progress line.</summary>
    public static readonly TimeSpan Slow = TimeSpan.FromSeconds(5);

    private const int RunsPerLimit = 12;
    private const int Tolerance = 3;

    private readonly List<TimeSpan> _firstRuns = [];
    private int _coldProcesses = options.Jobs;

    // A run is slow only in comparison with others. Until one has ended, only a run that takes half of all the time is stopped.
    private TimeSpan? LimitByOthers => _firstRuns is [] ? options.Limit / 2 : _firstRuns[_firstRuns.Count / 2] * Tolerance;

    /// <summary>The time limit on a fast machine; null if no run is stopped.</summary>
    public static TimeSpan? LeastOf(SuiteOptions options) =>
        options is { StopsSlowRuns: true, Limit: { } limit } ? new TimeSpan(Math.Max(Slow.Ticks, limit.Ticks / RunsPerLimit)) : null;

    /// <summary>Returns the limit of a first run, which changes when other first runs end.</summary>
    public Func<TimeSpan?> TakeForFirstRun()
    {
        // A new process compiles much code. Without more time for that, each stopped run would make the next one slow.
        int factor = _coldProcesses > 0 ? Tolerance : 1;
        _coldProcesses = Math.Max(0, _coldProcesses - 1);
        TimeSpan? least = (LeastOf(options) + startUp) * factor;
        return () => LimitByOthers > least ? LimitByOthers : least;
    }

    /// <summary>A seed that takes much longer than the quiet run may be about to show a hang.</summary>
    public TimeSpan? ForFurtherRun(TimeSpan expected) => (LeastOf(options) + startUp + expected) * Tolerance;

    public void OnFirstRunEnded(TimeSpan elapsed)
    {
        int place = _firstRuns.BinarySearch(elapsed);
        _firstRuns.Insert(place < 0 ? ~place : place, elapsed);
    }

    public void OnStopped() => _coldProcesses++;
}
