using System.Text.Json.Serialization;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Strategies;

namespace SimGraph.Hosting.Threads;

/// <summary>
/// How the threads, the thread pool and the timers of all processes behave. The default is an ideal machine: the pool is unbounded, work
/// stays on one thread where it can, and timers are exact.
/// </summary>
public sealed record Scheduling
{
    private const int QuietProcessors = 10;
    private const int TickOffsetMicrosecondsMax = 10_000;

    // A swarm leaves out each ordinary behavior of Linux in one of this many runs.
    private const int Rarely = 8;

    /// <summary><see cref="Environment.ProcessorCount"/>. With 0, programs see the value of the simulator's own process.</summary>
    public int Processors { get; init; }

    /// <summary>Whether the pool starts with one thread per processor, and adds more as slowly as the real pool.</summary>
    public bool IsPoolBounded { get; init; }

    /// <summary>The share of work items that run on any idle worker, instead of the one that finished last.</summary>
    public int WorkerChangePercent { get; init; }

    /// <summary>The period of the kernel's tick, by which <see cref="Environment.TickCount64"/> advances. Zero if it is exact.</summary>
    public TimeSpan Tick { get; init; }

    /// <summary>The time of the first tick, so that ticks are not aligned with the wall clock.</summary>
    public TimeSpan TickOffset { get; init; }

    /// <summary>The longest delay between the end of a timeout and the wake-up.</summary>
    public TimeSpan TimerSlackMax { get; init; }

    /// <summary>The longest time for which a runnable thread gets no processor. Zero for no stalls.</summary>
    public TimeSpan StallMax { get; init; }

    /// <summary>The strategy that orders ready work: one of <c>simgraph explore</c> except <c>dfs</c>, or null.</summary>
    public string? Strategy { get; init; }

    /// <summary>The bounds of the <see cref="Strategy"/>; null for the defaults.</summary>
    [KeptInShrinking]
    public StrategyOptions? Bounds { get; init; }

    /// <summary>
    /// With <see cref="HostedWorld.FindsRaces"/>, the only accesses before which threads are switched, such as
    /// <c>wrote `count` at Cart.cs:31</c>; null for all. Shrinking finds them.
    /// </summary>
    [KeptInShrinking]
    public IReadOnlyList<string>? SwitchPlaces { get; init; }

    /// <summary>
    /// With <see cref="HostedWorld.FindsRaces"/>, the two accesses of a data race, in the form of <see cref="SwitchPlaces"/>. A thread
    /// pauses before the first until another thread has made the second, for at most 100 ms.
    /// </summary>
    [KeptInShrinking]
    public IReadOnlyList<string>? ReversedRace { get; init; }

    /// <summary>The virtual time at which the <see cref="ReversedRace"/> is expected. Pauses begin 100 ms earlier.</summary>
    [KeptInShrinking]
    public TimeSpan ReversedAt { get; init; }

    /// <summary>A depth-first search cannot cover the schedules of whole programs.</summary>
    internal static IReadOnlyList<string> Strategies { get; } = [.. StrategyCatalog.Names.Except([StrategyCatalog.DepthFirst])];

    /// <summary>See <see cref="Simulation.Kernel.Threads.PoolSize.IsLowOnMemory"/>. Only runs of tests have it.</summary>
    [JsonInclude]
    internal bool IsLowOnMemory { get; init; }

    /// <summary>Takes the strategy that the user has chosen. Of the portfolio, each seed draws one.</summary>
    internal Scheduling WithStrategyOf(Scheduling chosen, PlanChoices choices) => this with
    {
        Strategy = chosen.Strategy == StrategyCatalog.Portfolio ? Strategies[choices.Draw("strategy", Strategies.Count)] : chosen.Strategy,
        Bounds = chosen.Bounds,
    };

    internal static Scheduling Draw(PlanChoices choices, string profile)
    {
        if (profile == Profiles.Performance)
        {
            return new Scheduling { Processors = QuietProcessors };
        }

        // Kernels tick at 1000, 250 or 100 Hz.
        TimeSpan tick = TimeSpan.FromMilliseconds(Has("tick") ? Pick("tick", 1, 4, 4, 10) : 0);
        return new Scheduling
        {
            Processors = Pick("processors", 1, 2, 2, 2, 4, 4, 8, 16),
            IsPoolBounded = Has("pool"),
            WorkerChangePercent = Has("workers") ? Pick("workers", 10, 50, 100, 100) : 0,
            Tick = tick,
            TickOffset = TimeSpan.FromMicroseconds(tick > TimeSpan.Zero ? choices.Draw("threads.offset", TickOffsetMicrosecondsMax) : 0),
            TimerSlackMax = TimeSpan.FromMicroseconds(Has("slack") ? Pick("slack", 100, 100, 500, 2_000) : 0),
            StallMax = TimeSpan.FromMilliseconds(profile switch
            {
                Profiles.Lite => 0,
                Profiles.Swarm => Pick("stalls", 0, 0, 20, 100),
                _ => 250,
            }),
        };

        bool Has(string behavior) => profile != Profiles.Swarm || choices.Draw($"threads.has-{behavior}", Rarely) > 0;

        int Pick(string option, params int[] values) => values[choices.Draw($"threads.{option}", values.Length)];
    }
}
