using SimGraph.Rules.Calls;
using SimGraph.Simulation.Faults;

namespace SimGraph.Rules.Trials;

/// <summary>No call fails, but copies run at the same time, for the race detector. It has a run of its own for each route.</summary>
internal sealed class SimultaneousTrial : TrialKind
{
    public override string Name => "Simultaneous";

    public override string Title => "simultaneous copies";

    public override MachineFaultKind? Fault => null;

    public override IEnumerable<RequestTrial> Select(TrialSelection selection) => [];

    public override string Condition(ObservedCall? call, string? partner) => "copies run at the same time";
}
