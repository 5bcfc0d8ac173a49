using Current = SimGraph.Simulation.Linearizability;

namespace SimGraph.Properties.Linearizability;

[Obsolete(HistoryModels.Advice)]
public sealed record CheckLimits
{
    public long StepsMax { get; init; } = long.MaxValue;

    public long MemoryBytesMax { get; init; } = 1L << 30;

    public long ExplanationStepsMax { get; init; } = 20_000_000;

    public Func<bool>? IsTimeUp { get; init; }

    public void Validate() => ToCurrent().Validate();

    internal Current.CheckLimits ToCurrent() => new()
    {
        StepsMax = StepsMax,
        MemoryBytesMax = MemoryBytesMax,
        ExplanationStepsMax = ExplanationStepsMax,
        IsTimeUp = IsTimeUp,
    };
}
