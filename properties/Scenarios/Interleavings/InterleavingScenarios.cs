using SimGraph.Properties.Interleavings.Programs;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Properties.Interleavings;

/// <summary>All programs with an ordering bug, as scenarios.</summary>
public static class InterleavingScenarios
{
    private static readonly Interleaving[] Programs =
    [
        new InitialisationOrder(),
        new MessageReordering(),
        new CheckThenAct(),
        new LostWakeUp(),
        new Aba(),
        new DoubleClose(),
        new EarlyPublication(),
        new LockOrderInversion(),
        new MissedCancellation(),
        new LockCycleOfThree(),
        new ThreeStepOrder(),
        new SlotReuse(),
        new WrongWaiterWoken(),
    ];

    /// <summary>The programs with their bugs, ordered by depth.</summary>
    public static IReadOnlyList<IScenario> Broken { get; } =
        [.. Programs.Select(program => new InterleavingScenario(program, repaired: false))];

    /// <summary>Their repaired twins, in the same order.</summary>
    public static IReadOnlyList<IScenario> Repaired { get; } =
        [.. Programs.Select(program => new InterleavingScenario(program, repaired: true))];

    /// <summary>The number of ordering constraints that a program's bug needs.</summary>
    public static int DepthOf(IScenario scenario) =>
        scenario is InterleavingScenario interleaving ? interleaving.Depth
            : throw new ArgumentException("not an interleaving scenario", nameof(scenario));
}
