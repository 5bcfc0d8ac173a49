// A strategy decides only the schedule. Every other choice (latencies, faults, options) comes from the underlying source, so two strategies
// with the same seed see the same world. The strategy's own draws come from that source too, at a separate site. They are not recorded: the
// recording holds the picks, and so replays without the strategy.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Strategies;

/// <summary>A source of choices that picks the next continuation by a strategy. Serves one run.</summary>
internal abstract class ScheduleStrategy : IChoiceSource
{
    private readonly IChoiceSource _below;
    private readonly ChoiceSite _site;
    private ulong _drawn;

    /// <param name="below">Answers all other choices, and the strategy's own draws.</param>
    /// <param name="name">The strategy's name.</param>
    protected ScheduleStrategy(IChoiceSource below, string name)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        _below = below;
        _site = new ChoiceSite($"strategy.{name}", index: 0);
    }

    /// <inheritdoc/>
    public bool Picks => true;

    /// <summary>The number of picks so far: the length of the schedule.</summary>
    public long Steps { get; private set; }

    /// <summary>The number of picks so far that had two or more alternatives.</summary>
    public long Decisions { get; private set; }

    /// <inheritdoc/>
    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound) => _below.Next(site, machine, ordinal, bound);

    /// <inheritdoc/>
    public uint Pick(ChoiceSite site, ulong ordinal, ReadyList ready) => (uint)PickNext(ready);

    internal int PickNext(ReadyList ready)
    {
        int position = PickAt(Steps, ready);
        Steps++;
        Decisions += ready.Count > 1 ? 1 : 0;
        return position;
    }

    /// <summary>Returns the position of the continuation that runs at this zero-based step. Called at every step.</summary>
    protected abstract int PickAt(long step, ReadyList ready);

    /// <summary>Draws a number in [0, <paramref name="bound"/>) for the strategy's own use.</summary>
    protected uint Draw(uint bound) => _below.Next(_site, machine: 0, _drawn++, bound);
}
