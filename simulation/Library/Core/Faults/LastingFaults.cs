using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Simulation.Faults;

/// <summary>
/// Faults that continue on some machines while the others must make progress. A check after healing misses a system that needs every
/// machine, for instance because its leader waits for a follower that never reads.
/// </summary>
public sealed record LastingFaults
{
    private static readonly TimeSpan Forever = TimeSpan.FromDays(1);

    /// <summary>Shrinking may reduce the duration to almost nothing, and the faults would then use up the steps of the run.</summary>
    private static readonly TimeSpan DurationMin = TimeSpan.FromMilliseconds(50);

    /// <summary>Healing does not end a delay that has begun, so delays are short and repeated.</summary>
    private static readonly TimeSpan DelayMax = TimeSpan.FromSeconds(2);

    /// <summary>The faults, which follow each other in a cycle. Each must affect only one machine or its links.</summary>
    public IReadOnlyList<MachineFaultKind> Kinds { get; init; } = [];

    /// <summary>How long each fault lasts; zero for a fault that never ends.</summary>
    public TimeSpan Duration { get; init; }

    /// <summary>How long the machine is healthy between two faults.</summary>
    public TimeSpan Interval { get; init; }

    /// <summary>Has the meaning of <see cref="MachineFault.Other"/>.</summary>
    public int Argument { get; init; }

    internal string Describe(IReadOnlyList<Machine> faulty) =>
        $"only these faults continue: {string.Join(", ", Kinds)} of {string.Join(" and ", faulty.Select(static machine => machine.Name))}";

    internal async Task RepeatAsync(
        MachineFaultPlayer player, TimeProvider clock, Machine machine, Machine peer, CancellationToken cancellationToken)
    {
        TimeSpan planned = Duration == TimeSpan.Zero ? Forever : Duration < DurationMin ? DurationMin : Duration;
        for (int turn = 0; ; turn = (turn + 1) % Kinds.Count)
        {
            TimeSpan duration = Kinds[turn] is Clog or DiskStall or Starve && planned > DelayMax ? DelayMax : planned;
            Fault fault = player.Translate(Kinds[turn], machine, duration, Argument, peer);
            await Join.AllAsync([player.PlayAsync(fault, cancellationToken), clock.DelayAsync(duration, cancellationToken)]);
            await clock.DelayAsync(Interval, cancellationToken);
        }
    }
}
