using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;

namespace SimGraph.Rules.Planning;

/// <summary>The calls of one actor in an execution: a request, a worker, or a host that starts.</summary>
internal sealed class ActorCalls(RequestOutcome outcome, Func<ObservedCall, bool> isOfActor)
{
    private readonly SchedulerCalls _scheduler = new(outcome);

    public Footprint[] All { get; } = Footprint.Of(outcome, isOfActor);

    /// <summary>The index of its held call, or -1.</summary>
    public int Held => Array.FindIndex(All, static one => one.Call.Fault is not null);

    /// <summary>Whether the actor is a host that starts. It is never held in its migrations.</summary>
    public bool IsStart { get; init; }

    /// <summary>Returns the index of the last call at which a hold lets the rivals overtake a conflicting call, or -1.</summary>
    /// <param name="count">Only so many of the first calls are considered.</param>
    /// <param name="rivals">The calls of the other actor.</param>
    public int LastSwitch(int count, Footprint[] rivals)
    {
        int index = Array.FindLastIndex(All[..count], one => !IsMigration(one.Call) && one.ConflictsWith(rivals));
        while (index >= 0 && !CanBeHeld(index))
        {
            index--;
        }

        return index;
    }

    public CallPosition PositionOf(int index) =>
        new(All[index].Call.Name, All.Take(index).Count(one => one.Call.Name == All[index].Call.Name));

    private bool IsMigration(ObservedCall call) => IsStart && Seeding.IsOfMigration(call, [.. All.Select(static one => one.Call)]);

    private bool CanBeHeld(int index)
    {
        ObservedCall call = All[index].Call;

        // The later rounds of a poll repeat the first one.
        int rounds = call.Owner == CallOwners.Background && outcome.Polls.Contains(call.Name) ? 1 : CheckLimits.LoopRounds.Max;
        return call.Faults.Contains(MachineFaultKind.Hold) && PositionOf(index).Occurrence < rounds && !IsMigration(call)
            && _scheduler.AllowsSwitch(call);
    }
}
