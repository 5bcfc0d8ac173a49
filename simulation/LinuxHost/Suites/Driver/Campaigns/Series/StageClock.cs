using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

/// <summary>Measures the stages of a campaign against its limits of time and CPU time. It begins with the first runs.</summary>
internal sealed class StageClock(SuiteOptions options, TimeProvider clock)
{
    // Stopping a run costs a warm process, so a run may outlast its stage by this much.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);

    private readonly long _start = clock.GetTimestamp();
    private readonly CpuClock? _cpu = options.CpuTime is null ? null : new CpuClock(countsChildren: true);
    private (TimeSpan? Time, TimeSpan? Cpu)? _budget;
    private (TimeSpan? Time, TimeSpan? Cpu) _end = (options.Deadline?.FirstRuns, options.InjectsFaults ? options.CpuTime : null);
    private TimeSpan? _overAt;

    public bool IsOver => HasAtMost(0);

    /// <summary>Null unless a time limits the stage.</summary>
    public TimeSpan? TimeLeft => _end.Time - Elapsed;

    /// <summary>Null unless a time or a CPU time limits the stage.</summary>
    public SearchLimit? MeasureLeft() => _end is (null, null) ? null : new(TimeLeft, _end.Cpu - _cpu?.Measure());

    private TimeSpan Elapsed => clock.GetElapsedTime(_start);

    /// <summary>Whether the runs in progress have had their grace, which begins when this method first sees the end.</summary>
    public bool CheckOverdue()
    {
        _overAt ??= IsOver ? Elapsed : null;
        return Elapsed >= _overAt + Grace;
    }

    /// <summary>Whether the stage has no more than this part of the time for further runs left.</summary>
    public bool HasAtMost(double part) => Elapsed >= _end.Time - ((_budget?.Time ?? TimeSpan.Zero) * part)
        || _cpu?.HasReached(_end.Cpu - ((_budget?.Cpu ?? TimeSpan.Zero) * part)) == true;

    /// <summary>Begins a stage that gets a part of the time for further runs.</summary>
    public void Begin(double part)
    {
        TimeSpan? cpu = options.InjectsFaults ? options.CpuTime - _cpu?.Measure() : RestOf(options.CpuTime, _cpu?.Measure());
        _budget ??= (options.Deadline?.Exploration(Elapsed) ?? RestOf(options.Time, Elapsed), cpu);
        (_end, _overAt) = ((Elapsed + (_budget.Value.Time * part), _cpu?.Measure() + (_budget.Value.Cpu * part)), null);
    }

    /// <summary>Ends a stage that could use all the time for further runs. The later stages divide what it has left.</summary>
    public void KeepRest() => _budget = (_end.Time - Elapsed, _end.Cpu - _cpu?.Measure());

    // The later stages get at least half of a limit.
    private static TimeSpan? RestOf(TimeSpan? limit, TimeSpan? used) => used > limit / 2 ? limit / 2 : limit - used;
}
