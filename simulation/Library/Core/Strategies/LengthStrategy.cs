using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Strategies;

/// <summary>
/// A strategy that draws step numbers before a run starts, and so needs the run's length. It uses the length of the first run, for which it
/// draws none.
/// </summary>
internal sealed class LengthStrategy(string name, Func<IChoiceSource, long, ScheduleStrategy> decorate) : IStrategy
{
    private ScheduleStrategy? _running;

    public string Name => name;

    public bool IsExhausted => false;

    public bool CameToBound => false;

    /// <summary>The step count of the first run; 0 until that run has ended.</summary>
    public long StepsExpected { get; private set; }

    public IChoiceSource Begin(ulong seed) => _running = decorate(new SeededChoices(seed), StepsExpected);

    public Violation? End()
    {
        StepsExpected = StepsExpected == 0 ? _running!.Steps : StepsExpected;
        return null;
    }
}
