using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Strategies;

namespace SimGraph.Hosting.Driver.Systems.Sweeps;

/// <summary>How a sweep of hosted programs differs from the run of its seed.</summary>
internal sealed record HostedSweep
{
    /// <summary>The only faults of the run, apart from those of scripts; null keeps the faults of the seed.</summary>
    public IReadOnlyList<HostedFault>? Faults { get; init; }

    /// <summary>Whether the outcome lists the <see cref="ServiceCall"/>s of the run.</summary>
    public bool ListsCalls { get; init; }

    public bool SwitchesThreads { get; init; }

    public bool UsesPct { get; init; }

    /// <summary>See <see cref="Threads.Scheduling.ReversedRace"/>.</summary>
    public IReadOnlyList<string>? ReversedRace { get; init; }

    public TimeSpan ReversedAt { get; init; }

    /// <exception cref="UsageException">The text is not that of <see cref="ToCase"/>.</exception>
    public static HostedSweep Parse(string text) => (HostedSweep)PlanText.Read(text, typeof(HostedSweep));

    public RunCase ToCase(ulong seed) => new(seed) { Swept = PlanText.Write(this).ReplaceLineEndings(string.Empty) };

    public HostedPlan ApplyTo(HostedPlan drawn)
    {
        HostedPlan plan = drawn with
        {
            ListsCalls = ListsCalls,
            FindsRaces = drawn.FindsRaces || SwitchesThreads,
            Scheduling = drawn.Scheduling with
            {
                Strategy = drawn.Scheduling.Strategy ?? (UsesPct ? StrategyCatalog.Pct : null),
                ReversedRace = ReversedRace,
                ReversedAt = ReversedAt,
            },
        };
        return Faults is null ? plan : plan with
        {
            Faults = Faults,
            Network = NetworkFaultOptions.None,
            HasClockFaults = false,
            Scheduling = plan.Scheduling with { StallMax = TimeSpan.Zero },
        };
    }
}
