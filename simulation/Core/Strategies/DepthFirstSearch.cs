// Exhaustive stateless search over scheduling decisions (Godefroid, "Model Checking for Programming Languages using VeriSoft", POPL 1997).
// A run repeats the previous path up to the deepest decision with an untried alternative, takes that alternative, and continues with first
// alternatives. There is no partial-order reduction: schedules that differ only in the order of independent steps are all run, so it suits
// only tiny configurations. All other choices come from the first seed.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Strategies;

/// <summary>Bounded depth-first search.</summary>
public sealed class DepthFirstSearch : IStrategy
{
    private readonly int _decisionsMax;
    private readonly List<(int Picked, int Ready)> _path = [];
    private DepthFirst? _running;
    private ulong? _seed;

    /// <param name="decisionsMax">
    /// The number of decisions, from the start of a run, whose alternatives are tried. At later decisions the oldest continuation runs.
    /// </param>
    public DepthFirstSearch(int decisionsMax)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(decisionsMax, 1);
        _decisionsMax = decisionsMax;
    }

    /// <inheritdoc/>
    public string Name => StrategyCatalog.DepthFirst;

    /// <inheritdoc/>
    public bool IsExhausted { get; private set; }

    /// <inheritdoc/>
    public bool CameToBound { get; private set; }

    /// <inheritdoc/>
    public IChoiceSource Begin(ulong seed)
    {
        _seed ??= seed;
        return _running = new DepthFirst(new SeededChoices(_seed.Value), _path, _decisionsMax);
    }

    /// <inheritdoc/>
    public Violation? End()
    {
        DepthFirst run = _running!;
        CameToBound |= run.CameToBound;
        if (run.Diverged || run.Decisions < _path.Count)
        {
            IsExhausted = true;
            return new Violation(
                ViolationClass.Nondeterminism,
                "nondeterminism.search-diverged",
                "a run that repeated the previous run's picks had different ready continuations: it is not a function of its choices, "
                    + "and cannot be searched",
                run.Steps,
                TimeSpan.Zero);
        }

        while (_path.Count > 0 && _path[^1].Picked + 1 == _path[^1].Ready)
        {
            _path.RemoveAt(_path.Count - 1);
        }

        if (_path.Count == 0)
        {
            IsExhausted = true;
            return null;
        }

        (int picked, int ready) = _path[^1];
        _path[^1] = (picked + 1, ready);
        return null;
    }
}
