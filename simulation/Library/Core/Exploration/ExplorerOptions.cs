using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>The seeds, profile and limits of a campaign.</summary>
public sealed record ExplorerOptions
{
    private const double StartUpSecondsMax = 30;

    /// <summary>One of <see cref="Profiles"/>.</summary>
    public string Profile { get; init; } = Profiles.Swarm;

    /// <summary>The first seed; the others are consecutive.</summary>
    public ulong FromSeed { get; init; } = 1;

    /// <summary>The number of seeds; null for no limit.</summary>
    public long? Seeds { get; init; }

    /// <summary>
    /// The real time after which no new run starts; null for no limit. It counts from the end of the first run, which also compiles the
    /// code. If that run is slow or hangs, it counts after 30 seconds or <see cref="Grace"/>, whichever is shorter.
    /// </summary>
    public TimeSpan? Time { get; init; }

    /// <summary>
    /// The CPU time of this process after which no new run starts; null for no limit. On a busy machine this is fairer than <see
    /// cref="Time"/>.
    /// </summary>
    public TimeSpan? CpuTime { get; init; }

    /// <summary>The number of concurrent runs, each on its own thread. Default: the number of cores.</summary>
    public int Jobs { get; init; } = Environment.ProcessorCount;

    /// <summary>Whether the campaign continues after a violation.</summary>
    public bool KeepGoing { get; init; }

    /// <summary>The percentage of seeds that run twice, to detect nondeterminism. Default 5.</summary>
    public int RunTwicePercent { get; init; } = 5;

    /// <summary>The folder for the artifacts of failed runs; null to save none.</summary>
    public string? ArtifactFolder { get; init; }

    /// <summary>How long one run may take in real time, without the delays of a busy machine. Default 10 minutes.</summary>
    public TimeSpan RunTimeMax { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>A run fails as too long if it outlasts the time or CPU time limit by this much. Default 1 day.</summary>
    public TimeSpan Grace { get; init; } = TimeSpan.FromDays(1);

    /// <summary>The <see cref="RunDigest.Work"/> after which no further run counts; null for no limit.</summary>
    internal long? Work { get; init; }

    /// <summary>The work for which the campaign looks for other findings after its first violation; null to end at once.</summary>
    internal long? WorkAfterViolation { get; init; }

    /// <summary>Measures <see cref="Time"/>.</summary>
    internal TimeProvider Clock { get; init; } = TimeProvider.System;

    /// <summary>Whether this process has run the scenario before, so that the first run counts like any other.</summary>
    internal bool IsWarm { get; init; }

    /// <summary>How long <see cref="Time"/> waits for the first run to end.</summary>
    internal TimeSpan StartUpMax => IsWarm ? TimeSpan.Zero : TimeSpan.FromSeconds(Math.Min(Grace.TotalSeconds, StartUpSecondsMax));

    /// <summary>Chooses the sweeps that run between the seeds; null for none. One campaign at a time may use it.</summary>
    internal ISweepPlanner? Sweeps { get; init; }

    /// <summary>Whether the CPU time of the limit and of the report includes that of child processes.</summary>
    internal bool CountsChildProcesses { get; init; }

    /// <summary>Selects known violations, which neither end nor fail the campaign. It may use only their class and signature.</summary>
    internal Func<Violation, bool> Accepts { get; init; } = static _ => false;

    /// <summary>Checks the ranges.</summary>
    /// <exception cref="ArgumentException">A value is out of its range.</exception>
    public void Validate()
    {
        Profiles.Check(Profile);
        ArgumentOutOfRangeException.ThrowIfLessThan(Jobs, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Jobs, 1024);
        ArgumentOutOfRangeException.ThrowIfLessThan(RunTwicePercent, 0);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(RunTwicePercent, 100);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(RunTimeMax, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(Grace, TimeSpan.Zero);
        if (Seeds is { } seeds)
        {
            ArgumentOutOfRangeException.ThrowIfLessThan(seeds, 1, nameof(Seeds));
            if (FromSeed > ulong.MaxValue - (ulong)seeds)
            {
                throw new ArgumentException($"{seeds} seeds from {FromSeed} go beyond the largest seed", nameof(Seeds));
            }
        }

        if (Time is { } time)
        {
            ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(time, TimeSpan.Zero, nameof(Time));
        }

        if (CpuTime is { } cpuTime)
        {
            ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(cpuTime, TimeSpan.Zero, nameof(CpuTime));
        }
    }
}
