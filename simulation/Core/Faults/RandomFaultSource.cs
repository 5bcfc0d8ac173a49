using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Faults;

/// <summary>Gives each call of <see cref="RandomFaults"/> in one run its faults, and remembers them.</summary>
/// <param name="profile">One of <see cref="Profiles"/>.</param>
/// <param name="given">The faults to play; null to draw them.</param>
internal sealed class RandomFaultSource(string profile, RandomFaultPlan? given)
{
    /// <summary>Faults are drawn in advance, so an endless call gets them only for the time that a run may take by default.</summary>
    private static readonly TimeSpan DurationMax = TimeSpan.FromDays(1);

    private readonly List<RandomFaultPlan> _calls = [];
    private readonly bool _draws = given is null;
    private RandomFaultPlan? _next = given;

    /// <summary>The plan that repeats the calls so far.</summary>
    public RandomFaultPlan Played =>
        Enumerable.Reverse(_calls).Aggregate((RandomFaultPlan?)null, static (next, call) => call with { Next = next }) ?? new();

    public RandomFaultPlan Take(World world, TimeSpan duration, int machines)
    {
        RandomFaultPlan call = machines == 0 ? new() : _draws ? Draw(world, duration, machines) : _next ?? new();
        _next = _next?.Next;
        _calls.Add(call);
        return call;
    }

    private static TimeSpan Min(TimeSpan first, TimeSpan second) => first < second ? first : second;

    private static TimeSpan Below(Func<string, int, int> choose, string name, TimeSpan max) =>
        TimeSpan.FromMilliseconds(1 + choose(name, Math.Max(1, (int)max.TotalMilliseconds)));

    /// <summary>
    /// Draws delays of all links of a machine that has just sent something, so that the answer is old when it arrives. A fault at a random
    /// time hardly ever falls between a request and its answer.
    /// </summary>
    private static IEnumerable<TriggeredFault<MachineFaultKind>> LateAnswers(Func<string, int, int> choose, TimeSpan during)
    {
        TimeSpan pauseMax = Min(TimeSpan.FromSeconds(1), during);
        for (TimeSpan from = Below(choose, "late.pause", pauseMax); from < during; from += Below(choose, "late.pause", pauseMax))
        {
            TimeSpan delay = Below(choose, "late.delay", RandomMachineFaults.DurationMax);
            yield return new(from, "send", choose("late.skip", 8), Machine: 0, MachineFaultKind.Clog, Argument: 0, delay);
            from += delay;
        }
    }

    private RandomFaultPlan Draw(World world, TimeSpan duration, int machines)
    {
        int Choose(string name, int bound) => (int)world.Choose(world.Site($"machine.fault.{name}"), world.Harness, (uint)bound);

        TimeSpan during = duration < TimeSpan.Zero ? DurationMax : Min(duration, DurationMax);
        if (profile == Profiles.Performance)
        {
            return new();
        }

        // A late answer does harm only if the other machines move on meanwhile, so these runs have no other faults.
        if (profile != Profiles.Lite && Choose("late", 4) == 0)
        {
            return new() { Triggers = [.. LateAnswers(Choose, during)] };
        }

        IReadOnlyList<MachineFaultKind> kinds = RandomMachineFaults.Kinds;
        var draws = new FaultDraws(profile, Choose);
        IEnumerable<TriggeredFault<MachineFaultKind>> triggers = draws.AtEvents(during, probes: [], kinds)
            .Concat(draws.AtRareSites(during, [MachineFaultKind.Crash, MachineFaultKind.PowerLoss], kinds));
        return new()
        {
            Faults = [.. Enumerable.Range(0, machines).SelectMany(machine => AtTimes(Choose, during, machine)).OrderBy(fault => fault.At)],
            Triggers = [.. triggers.Select(static fault => fault with { Duration = Min(fault.Duration, RandomMachineFaults.DurationMax) })],
        };
    }

    /// <summary>Draws the faults of one machine, each of which begins after the last has ended.</summary>
    private IEnumerable<MachineFault> AtTimes(Func<string, int, int> choose, TimeSpan during, int machine)
    {
        // Some defects need several short faults in a row, and others a long quiet time.
        int speed = profile switch { Profiles.Lite => 1, Profiles.Brutal => 8, _ => 1 << choose("speed", 4) };
        TimeSpan pauseMax = Min(RandomMachineFaults.PauseMax, during) / speed;
        for (TimeSpan at = Below(choose, "pause", pauseMax); at < during; at += Below(choose, "pause", pauseMax))
        {
            MachineFaultKind kind = RandomMachineFaults.Kinds[choose("kind", RandomMachineFaults.Kinds.Count)];
            var fault = new MachineFault(at, kind, machine, Other: 0, Below(choose, "duration", RandomMachineFaults.DurationMax / speed));
            yield return fault;
            at += fault.Duration;
        }
    }
}
