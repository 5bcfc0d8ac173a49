// Strategies such as PCT are made for short runs: they change few priorities, and starve a task for which a polling loop may wait. A run
// of services is long, so it is divided into windows, and the strategy starts again in each.

using SimGraph.Hosting.Threads;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Strategies;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Orders the ready work of services by a <see cref="Scheduling.Strategy"/>.</summary>
internal sealed class StrategyChoices : IChoiceSource
{
    private const ulong WindowSteps = 300;

    private readonly IStrategy _strategy;
    private readonly IChoiceSource _others;
    private readonly ulong _seed;
    private IChoiceSource _window;
    private ulong _steps;

    private StrategyChoices(IStrategy strategy, IChoiceSource others, ulong seed) =>
        (_strategy, _others, _seed, _window) = (strategy, others, seed, strategy.Begin(seed));

    public bool Picks => _window.Picks;

    /// <param name="scheduling">Names the strategy, if there is one.</param>
    /// <param name="others">Answers all other choices; null for those of the seed.</param>
    /// <param name="seed">The seed of the run.</param>
    public static IChoiceSource? Of(Scheduling scheduling, IChoiceSource? others, ulong seed) =>
        scheduling.Strategy is not { } name ? others
        : new StrategyChoices(StrategyCatalog.Create(name, scheduling.Bounds ?? new()), others ?? new SeededChoices(seed), seed);

    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound) => _others.Next(site, machine, ordinal, bound);

    public uint Pick(ChoiceSite site, ulong ordinal, ReadyList ready)
    {
        if (++_steps % WindowSteps == 0)
        {
            _strategy.End();
            _window = _strategy.Begin(Seeds.Derive(_seed, _steps));
        }

        return _window.Pick(site, ordinal, ready);
    }
}
