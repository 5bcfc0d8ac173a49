using FsCheck;
using FsCheck.Fluent;

namespace SimGraph.Simulation.Stops;

/// <summary>The plan of one stop: its run, its moment, the fault around it, and the number of callers.</summary>
/// <param name="Seed">The seed of the run.</param>
/// <param name="Variant">Chooses among the situations that a component can be in.</param>
/// <param name="Moment">The time between the start and the stop; negative to stop first.</param>
/// <param name="Fault">The injected fault.</param>
/// <param name="FaultLead">How long before the stop the fault is injected.</param>
/// <param name="HungTime">How long a hung disk hangs.</param>
/// <param name="Stops">The number of calls to stop, concurrent or consecutive.</param>
/// <param name="StopSpread">The time between two of those calls.</param>
internal sealed record StopPlan(
    int Seed, int Variant, TimeSpan Moment, StopFault Fault, TimeSpan FaultLead, TimeSpan HungTime, int Stops, TimeSpan StopSpread)
{
    // Each scale reaches different states: before the start, opening files, binding ports, electing, working.
    private static readonly TimeSpan[] s_scales =
    [
        TimeSpan.FromMicroseconds(-1), TimeSpan.FromMilliseconds(2), TimeSpan.FromMilliseconds(20), TimeSpan.FromMilliseconds(500),
        TimeSpan.FromSeconds(4), TimeSpan.FromSeconds(4), TimeSpan.FromSeconds(12),
    ];

    /// <summary>The way in which the first caller stops the component. Each further caller uses the next one.</summary>
    public int FirstWay { get; init; }

    /// <summary>Whether the component gets queues so short that its callers fill them.</summary>
    public bool HasShortQueues { get; init; }

    /// <summary>Whether some stops of scopes, and closings of files and connections, take longer during the stop.</summary>
    public bool HasSlowInnerStops { get; init; }

    /// <summary>Whether the users rest before the stop, so that it meets an idle component with open connections and files.</summary>
    public bool HasRestingUsers { get; init; }

    /// <summary>Whether the stored data is opened again after the stop while disk calls fail. No attempt may leave anything open.</summary>
    public bool HasFailedReopenings { get; init; }

    /// <summary>Postpones the fault and the stop by this many disk calls. Only the sweeps set it.</summary>
    public int DiskCallsBeforeFault { get; init; }

    /// <summary>Postpones the fault and the stop by this many timed events of any machine.</summary>
    public int EventsBeforeFault { get; init; }

    /// <summary>The number of callers and of clients, for a component that leaves it to the plan.</summary>
    public int Callers { get; init; }

    /// <summary>Whether the moment counts from the call of the start, for a component that is otherwise stopped only after it.</summary>
    public bool MayInterruptStart { get; init; }

    /// <summary>How long the callers pause after their first call. The moment counts from the end of that pause.</summary>
    public TimeSpan IdleTime { get; init; }

    /// <summary>The number of first disk calls among which <see cref="StopFault.FailedStart"/> chooses.</summary>
    public int CallsOfStart { get; init; } = 6;

    /// <summary>Generates plans for a strict subject with these kinds of faults, and shrinks a failing plan.</summary>
    public static Arbitrary<StopPlan> Among(IReadOnlyList<StopFault> faults)
    {
        Gen<StopPlan> plans =
            from seed in Gen.Choose(1, 1_000_000)
            from variant in Gen.Choose(0, 11)
            from scale in Gen.Elements(s_scales)
            from fraction in Gen.Choose(0, 1000)
            from fault in Gen.Elements<StopFault>([StopFault.None, .. faults])
            from lead in Gen.Elements(0, 1, 30, 700, 3000)
            from hung in Gen.Elements(1, 6, 70)
            from stops in Gen.Choose(1, 3)
            from spread in Gen.Elements(0, 0, 1, 400)
            from way in Gen.Elements(0, 0, 1)
            from hasShortQueues in Gen.Elements(false, true)
            select new StopPlan(
                seed,
                variant,
                scale < TimeSpan.Zero ? scale : scale * (fraction / 1000.0),
                fault,
                TimeSpan.FromMilliseconds(lead),
                TimeSpan.FromSeconds(hung),
                stops,
                TimeSpan.FromMilliseconds(spread))
            {
                FirstWay = way,
                HasShortQueues = hasShortQueues,
                HasSlowInnerStops = seed % 2 == 0,
                HasRestingUsers = seed % 7 < 2,
                HasFailedReopenings = fault is StopFault.None or StopFault.FailedStart,
            };
        return Arb.From(plans, Simpler);
    }

    /// <summary>The candidates for shrinking, the largest simplification first.</summary>
    public static IEnumerable<StopPlan> Simpler(StopPlan plan)
    {
        StopPlan[] candidates =
        [
            plan with { Fault = StopFault.None },
            plan with { IdleTime = TimeSpan.Zero },
            plan with { Stops = Math.Max(plan.Stops - 1, 1) },
            plan with { FirstWay = 0 },
            plan with { HasShortQueues = false },
            plan with { HasSlowInnerStops = false },
            plan with { HasRestingUsers = false },
            plan with { MayInterruptStart = false },
            plan with { Callers = 0 },
            plan with { Callers = Math.Max(plan.Callers - 1, 0) },
            plan with { StopSpread = TimeSpan.Zero },
            plan with { FaultLead = TimeSpan.Zero },
            plan with { EventsBeforeFault = 0 },
            .. Earlier(plan.Moment).Select(moment => plan with { Moment = moment }),
            .. Earlier(plan.FaultLead).Select(lead => plan with { FaultLead = lead }),
            plan with { EventsBeforeFault = plan.EventsBeforeFault / 2 },
            plan with { EventsBeforeFault = Math.Max(plan.EventsBeforeFault - 1, 0) },
            plan with { Variant = Math.Max(plan.Variant - 1, 0) },
        ];
        return candidates.Where(candidate => candidate != plan).Distinct();
    }

    /// <summary>Puts the fault into words.</summary>
    public string DescribeFault() => Fault switch
    {
        StopFault.Partition => "all traffic to and from its machine is dropped",
        StopFault.Mute => "all traffic from its machine is dropped",
        StopFault.SilentPeers => "the other machines freeze",
        StopFault.DeadPeers => "the other machines crash",
        StopFault.SlowLinks => "the network becomes slow",
        StopFault.BadNetwork => "connections are refused, stall and break at random",
        StopFault.FailedAccept => "each waiting accept fails",
        StopFault.SilentClient => "a client connects to each listener, and stays silent",
        StopFault.SlowDisk => "the disk becomes slow",
        StopFault.HungDisk => $"the disk hangs for {(int)HungTime.TotalSeconds} s",
        StopFault.FailedFlush => "the next flush of a file fails",
        StopFault.FailedWrite => "the next write to a file fails",
        StopFault.FullDisk => "the disk is full",
        StopFault.FailedStart => "one of the first calls of the disk fails",
        StopFault.TakenPorts => "half of the ports are in use",
        StopFault.AbsentPeers => "the peers are down",
        _ => Fault.ToString(),
    };

    // Round times are easier to read.
    private static IEnumerable<TimeSpan> Earlier(TimeSpan moment) =>
        from milliseconds in (long[])[0, 1, 10, 100, 1000, (long)moment.TotalMilliseconds / 2, (long)moment.TotalMilliseconds]
        let earlier = TimeSpan.FromMilliseconds(milliseconds)
        where earlier < moment
        select earlier;
}
