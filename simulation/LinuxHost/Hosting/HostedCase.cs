using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Running;
using SimGraph.Hosting.Threads;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Network;

namespace SimGraph.Hosting;

/// <summary>
/// One run with exactly these faults and options, instead of those that a profile draws. <c>simgraph shrink --test</c> writes such cases.
/// </summary>
public sealed record HostedCase
{
    /// <summary>Decides what the other properties leave open, such as latencies and the order of threads.</summary>
    public ulong Seed { get; init; }

    /// <summary>The faults, in addition to those of the system's scripts.</summary>
    public IReadOnlyList<HostedFault> Faults { get; init; } = [];

    /// <summary>The rates at which connections fail by chance.</summary>
    public NetworkFaultOptions Network { get; init; } = NetworkFaultOptions.None;

    /// <summary>What a power loss does to unflushed writes.</summary>
    public PowerLossPolicy PowerLoss { get; init; } = PowerLossPolicy.KeepsFirstSector;

    /// <summary>Whether clocks drift and jump by chance.</summary>
    public bool HasClockFaults { get; init; }

    /// <summary>How threads, the thread pool and timers behave.</summary>
    public Scheduling Scheduling { get; init; } = new();

    /// <summary>The change of the calendar before which the run starts.</summary>
    public DateBoundary Boundary { get; init; }

    /// <summary>The time from the start of the run to the <see cref="Boundary"/>.</summary>
    public TimeSpan UntilBoundary { get; init; }

    internal static HostedCase Of(ulong seed, HostedPlan plan) => new()
    {
        Seed = seed,
        Faults = plan.Faults,
        Network = plan.Network,
        PowerLoss = plan.PowerLoss,
        HasClockFaults = plan.HasClockFaults,
        Scheduling = plan.Scheduling,
        Boundary = plan.Calendar.Boundary,
        UntilBoundary = plan.Calendar.UntilBoundary,
    };

    /// <exception cref="ArgumentException">A rate is out of range, or a fault is invalid or names an unknown machine.</exception>
    internal HostedPlan ApplyTo(HostedPlan plan)
    {
        Network.Validate();
        foreach (HostedFault fault in Faults)
        {
            if (FaultValidation.ErrorOf(plan.System, fault) is { } error)
            {
                throw new ArgumentException($"{fault}: {error}");
            }
        }

        Scheduling.Bounds?.Validate();
        if (Scheduling.Strategy is { } strategy && !Scheduling.Strategies.Contains(strategy))
        {
            throw new ArgumentException($"there is no strategy '{strategy}'; there are: {string.Join(", ", Scheduling.Strategies)}");
        }

        if (Scheduling.ReversedRace is { Count: not 2 })
        {
            throw new ArgumentException($"{nameof(Scheduling.ReversedRace)} must have two accesses");
        }

        string[] known = [.. plan.System.Services.SelectMany(static service => SystemPlan.MachinesOf(service).Prepend(service.Name))];
        IEnumerable<string> named =
            Faults.SelectMany(static fault => fault.Machine.Split(HostedFault.Separator).Append(fault.Other).OfType<string>());
        return named.Except(known).FirstOrDefault() is { } unknown
            ? throw new ArgumentException($"a fault names '{unknown}', but there are only: {string.Join(", ", known.Distinct())}")
            : plan with
            {
                Faults = [.. Faults],
                Network = Network,
                PowerLoss = PowerLoss,
                HasClockFaults = HasClockFaults,
                Scheduling = Scheduling,
                Calendar = plan.Calendar with { Boundary = Boundary, UntilBoundary = UntilBoundary },
            };
    }
}
