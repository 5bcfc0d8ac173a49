// A run has one of three characters, because each kind of fault hides the defects of the others: late answers, long outages, or short
// faults at times and events. Long outages follow each other, and by default take at most half of the time together. So a system that
// needs all its machines still gets work done in every run.

using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Simulation.Faults;

/// <summary>Draws the plan of one call of <see cref="RandomFaults"/>.</summary>
/// <param name="profile">One of <see cref="Profiles"/>.</param>
/// <param name="world">Makes the choices.</param>
/// <param name="during">How long faults are injected.</param>
/// <param name="machines">The number of machines.</param>
/// <param name="options">Those of the call.</param>
internal sealed class RandomFaultDraws(string profile, World world, TimeSpan during, int machines, RandomFaultOptions options)
{
    private const int OutagesMax = 4;

    private readonly TimeSpan _shortMax = Min(RandomMachineFaults.DurationMax, options.LongestOutage ?? TimeSpan.MaxValue);
    private readonly TimeSpan _longMax = Min(during, options.LongestOutage ?? (during / 2));

    public RandomFaultPlan Draw()
    {
        // A late answer does harm only if the other machines move on meanwhile, so these runs have no other faults.
        if (options.Kinds is [Clog] || (options.Kinds.Contains(Clog) && profile != Profiles.Lite && Choose("late", 4) == 0))
        {
            return options.Kinds is [Clog] && HasLongOutages() ? WithLongOutages([]) : new() { Triggers = [.. AfterSends(Clog)] };
        }

        // A machine without files ignores the faults of its disk, so most runs do not spend their time on them.
        MachineFaultKind[] all = [.. KindsOfRun().Where(static kind => kind != Clog)];
        MachineFaultKind[] kinds = Array.FindAll(all, static kind => !FaultKinds.IsOfDisk(kind));
        kinds = kinds is [] || (kinds.Length < all.Length && HasInThisRun("disk")) ? all : kinds;
        RandomFaultPlan plan = HasLongOutages() ? WithLongOutages(kinds)
            : new() { Faults = [.. AtTimes(kinds)], Triggers = [.. AtEvents(kinds)] };
        return kinds.Contains(LoseInFlight) ? plan with { Triggers = [.. plan.Triggers, .. AfterSends(LoseInFlight)] } : plan;
    }

    private static TimeSpan Min(TimeSpan first, TimeSpan second) => first < second ? first : second;

    private static TimeSpan Whole(TimeSpan time) => TimeSpan.FromMilliseconds((long)time.TotalMilliseconds);

    private int Choose(string name, int bound) => (int)world.Choose(world.Site($"machine.fault.{name}"), world.Harness, (uint)bound);

    private bool HasInThisRun(string feature) => world.ChooseOptional($"machine.fault.{feature}", 3) == 2;

    // Many kinds at once would hide each other's effects, and would leave too few crashes.
    private IEnumerable<MachineFaultKind> KindsOfRun()
    {
        if (!options.HasDefaultKinds || !HasInThisRun("uncommon"))
        {
            return options.HasDefaultKinds ? RandomFaultOptions.Common : options.Kinds;
        }

        MachineFaultKind[] uncommon = [.. options.Kinds.Except(RandomFaultOptions.Common)];
        MachineFaultKind first = uncommon[Choose("uncommon.kind", uncommon.Length)];
        return [.. options.Kinds.Where(kind => kind == first || Choose($"uncommon.{FaultKinds.NameOf(kind)}", 3) == 2)];
    }

    private bool HasLongOutages() => _longMax > _shortMax && HasInThisRun("long");

    private TimeSpan Below(string name, TimeSpan max) =>
        TimeSpan.FromMilliseconds(1 + Choose(name, Math.Max(1, (int)max.TotalMilliseconds)));

    /// <summary>
    /// Draws faults of a machine that has just sent something, so that a message is lost, or its answer is old when it arrives. A fault at
    /// a random time hardly ever falls between a request and its answer.
    /// </summary>
    private IEnumerable<TriggeredFault<MachineFaultKind>> AfterSends(MachineFaultKind kind)
    {
        TimeSpan pauseMax = Min(TimeSpan.FromSeconds(1), during);
        for (TimeSpan from = Below("late.pause", pauseMax); from < during; from += Below("late.pause", pauseMax))
        {
            TimeSpan delay = Below("late.delay", _shortMax);
            yield return new(from, "send", Choose("late.skip", 8), Machine: 0, kind, Argument: 0, delay);
            from += delay;
        }
    }

    private IEnumerable<TriggeredFault<MachineFaultKind>> AtEvents(MachineFaultKind[] kinds)
    {
        // Only an event of a disk shows that its machine has files.
        var draws = new FaultDraws(profile, Choose);
        MachineFaultKind[] anywhere = Array.FindAll(kinds, static kind => !FaultKinds.IsOfDisk(kind));
        MachineFaultKind[] atDiskCalls = Array.FindAll(kinds, static kind => kind is Crash or PowerLoss || FaultKinds.IsDiskError(kind));
        return (anywhere is [] ? [] : draws.AtEvents(during, probes: [], anywhere)).Concat(draws.AtRareSites(during, atDiskCalls, anywhere))
            .Select(fault => fault with { Duration = Min(fault.Duration, _shortMax) });
    }

    private IEnumerable<MachineFault> AtTimes(MachineFaultKind[] kinds) => Enumerable.Range(0, kinds is [] ? 0 : machines)
        .SelectMany(machine => AtTimes(kinds, machine)).OrderBy(static fault => fault.At);

    /// <summary>Draws the short faults of one machine, each of which begins after the last has ended.</summary>
    private IEnumerable<MachineFault> AtTimes(MachineFaultKind[] kinds, int machine)
    {
        // Some defects need several short faults in a row, and others a long quiet time.
        int speed = profile switch { Profiles.Lite => 1, Profiles.Brutal => 8, _ => 1 << Choose("speed", 4) };
        TimeSpan pauseMax = Min(RandomMachineFaults.PauseMax, during) / speed;
        for (TimeSpan at = Below("pause", pauseMax); at < during; at += Below("pause", pauseMax))
        {
            MachineFaultKind kind = kinds[Choose("kind", kinds.Length)];
            var fault = new MachineFault(at, kind, machine, AmountOf(kind), Below("duration", _shortMax / speed));
            yield return fault;
            at += fault.Duration;
        }
    }

    private int AmountOf(MachineFaultKind kind) => RandomFaultOptions.Common.Contains(kind) ? 0 : Choose("peer", 100_000);

    private RandomFaultPlan WithLongOutages(MachineFaultKind[] kinds)
    {
        // To its peers, the three ways to be off are one kind of outage.
        MachineFaultKind[] lasting = [.. kinds
            .Where(static kind => kind is not (WriteError or FailedFlush or DeleteFiles) && !FaultKinds.IsInstant(kind))
            .SelectMany(static kind => Enumerable.Repeat(kind, kind is Pause or Suspend or CutOff or Partition ? 3 : 1))
            .Concat(options.Kinds.Where(static kind => kind == Clog))];
        List<MachineFault> faults = [.. AtTimes(kinds)];
        List<TriggeredFault<MachineFaultKind>> triggers = [];
        foreach ((TimeSpan at, TimeSpan length) in lasting is [] ? [] : LongPeriods())
        {
            (MachineFaultKind kind, int machine) = (lasting[Choose("long.kind", lasting.Length)], Choose("long.machine", machines));
            faults.RemoveAll(fault => fault.Machine == machine && fault.At <= at + length && at <= fault.At + fault.Duration);

            // What is sent at the end of a clog is late by its whole duration, and must arrive before everything heals.
            TimeSpan duration = kind == Clog ? Min(length, Whole((during - at) / 2)) : length;

            // A lease is often checked just before a call, and an outage at a random time seldom falls between the two.
            if (!FaultKinds.IsOfDisk(kind) && Choose("long.at-event", 3) == 2)
            {
                string name = Choose("long.event", 2) == 0 ? "send" : "deliver";
                triggers.Add(new(at, name, Choose("long.skip", 4), machine + 1, kind, AmountOf(kind), duration));
            }
            else
            {
                faults.Add(new(at, kind, machine, AmountOf(kind), duration));
            }
        }

        return new() { Faults = [.. faults.OrderBy(static fault => fault.At)], Triggers = triggers };
    }

    private IEnumerable<(TimeSpan At, TimeSpan Length)> LongPeriods()
    {
        List<TimeSpan> lengths = [];
        TimeSpan left = _longMax > during / 2 ? _longMax : during / 2, free = during;
        while (lengths.Count < OutagesMax && left > _shortMax)
        {
            lengths.Add(LongLength(Min(left, _longMax)));
            (left, free) = (left - lengths[^1], free - lengths[^1]);
        }

        TimeSpan[] starts = [.. lengths.Select(_ => Below("long.start", free)).Order()];
        TimeSpan earlier = TimeSpan.Zero;
        foreach ((TimeSpan start, TimeSpan length) in starts.Zip(lengths))
        {
            yield return (start + earlier, length);
            earlier += length;
        }
    }

    // Half are nearly the longest, and so outlast any lease. The others cover each power of two equally, for a defect between two timeouts.
    private TimeSpan LongLength(TimeSpan max)
    {
        if (Choose("long.is-longest", 2) == 1)
        {
            return Whole(max - Below("long.length", (max - _shortMax) / 8));
        }

        TimeSpan upper = Whole(max / (1 << Choose("long.scale", 1 + int.Log2((int)(max / _shortMax)))));
        TimeSpan lower = upper / 2 > _shortMax ? Whole(upper / 2) : _shortMax;
        return Min(lower + Below("long.length", upper - lower), max);
    }
}
