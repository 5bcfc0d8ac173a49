using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Strategies;

/// <summary>A way to explore schedules across the runs of one campaign. One run may influence later ones, so runs do not overlap.</summary>
internal interface IStrategy
{
    /// <summary>The name used on the command line.</summary>
    string Name { get; }

    /// <summary>True once every schedule within its bounds has been run.</summary>
    bool IsExhausted { get; }

    /// <summary>True if a bound made the strategy skip alternatives. It is then exhausted only within that bound.</summary>
    bool CameToBound { get; }

    /// <summary>Returns the choice source for the next run. Not called once the strategy is exhausted.</summary>
    /// <param name="seed">The seed for the strategy's own draws and for all choices other than the schedule.</param>
    IChoiceSource Begin(ulong seed);

    /// <summary>Called when the current run has ended.</summary>
    /// <returns>A violation that the strategy itself detected; null if there is none.</returns>
    Violation? End();
}
