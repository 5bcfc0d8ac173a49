using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Choices;

/// <summary>Forwards every choice to another source and records the answers.</summary>
internal sealed class RecordingChoices(IChoiceSource inner) : IChoiceSource
{
    /// <summary>The choices made so far.</summary>
    public ChoiceRecording Recording { get; } = new() { Picks = inner.Picks };

    /// <summary>Choices beyond this limit are only counted. Use it only with a source that a replay can recreate from a seed.</summary>
    internal int KeptMax { get; init; } = int.MaxValue;

    /// <inheritdoc/>
    public bool Picks => inner.Picks;

    /// <inheritdoc/>
    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound)
    {
        uint value = inner.Next(site, machine, ordinal, bound);
        if (Recording.Count < KeptMax)
        {
            Recording.Add(value, ChoiceRecording.Fingerprint(site, machine, ordinal, bound));
        }
        else
        {
            Recording.Omitted++;
        }

        return value;
    }

    /// <inheritdoc/>
    public uint Pick(ChoiceSite site, ulong ordinal, ReadyList ready)
    {
        uint bound = (uint)ready.Count;
        uint position = inner.Pick(site, ordinal, ready);
        if (bound > 1)
        {
            Recording.Add(position, ChoiceRecording.Fingerprint(site, machine: 0, ordinal, bound));
        }

        return position;
    }
}
