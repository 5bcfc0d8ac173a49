namespace SimGraph.Hosting.Testing.Driver.Campaigns.Series;

/// <summary>Decides how long a run may take before it is set aside.</summary>
/// <param name="options">The limits.</param>
/// <param name="startUp">The time that listing the tests has taken, which shows how slow a new process is on this machine now.</param>
internal sealed class RunTimeouts(SuiteOptions options, TimeSpan startUp)
{
    /// <summary>A run of this age is named in the progress line.</summary>
    public static readonly TimeSpan Slow = TimeSpan.FromSeconds(5);

    private const int RunsPerLimit = 12;
    private const int Tolerance = 3;

    private int _coldProcesses = options.Jobs;

    /// <summary>The time limit on a fast machine; null if no run is stopped.</summary>
    public static TimeSpan? LeastOf(SuiteOptions options) =>
        options is { StopsSlowRuns: true, Limit: { } limit } ? new TimeSpan(Math.Max(Slow.Ticks, limit.Ticks / RunsPerLimit)) : null;

    /// <summary>A new process compiles much code. Without more time for that, each stopped run would make the next one slow.</summary>
    public TimeSpan? TakeForFirstRun()
    {
        int factor = _coldProcesses > 0 ? Tolerance : 1;
        _coldProcesses = Math.Max(0, _coldProcesses - 1);
        return (LeastOf(options) + startUp) * factor;
    }

    /// <summary>A seed that takes much longer than the quiet run may be about to show a hang.</summary>
    public TimeSpan? ForFurtherRun(TimeSpan expected) => (LeastOf(options) + startUp + expected) * Tolerance;

    public void OnStopped() => _coldProcesses++;
}
