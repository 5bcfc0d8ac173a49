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

    public RandomFaultPlan Take(World world, TimeSpan duration, int machines, RandomFaultOptions options)
    {
        RandomFaultPlan call = machines == 0 ? new() : _draws ? Draw(world, duration, machines, options) : _next ?? new();
        _next = _next?.Next;
        _calls.Add(call);
        return call;
    }

    private RandomFaultPlan Draw(World world, TimeSpan duration, int machines, RandomFaultOptions options)
    {
        TimeSpan during = duration < TimeSpan.Zero || duration > DurationMax ? DurationMax : duration;
        return profile == Profiles.Performance ? new() : new RandomFaultDraws(profile, world, during, machines, options).Draw();
    }
}
