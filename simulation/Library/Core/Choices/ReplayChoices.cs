using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Choices;

/// <summary>Answers from a recording, and checks that each request matches the recorded one.</summary>
internal sealed class ReplayChoices(ChoiceRecording recording) : IChoiceSource
{
    private readonly IChoiceSource? _omitted;
    private int _position;
    private long _asked;

    /// <param name="recording">The stored choices.</param>
    /// <param name="omitted">Reproduces the choices that the recorded run made after the stored ones.</param>
    internal ReplayChoices(ChoiceRecording recording, IChoiceSource omitted)
        : this(recording) => _omitted = omitted;

    /// <inheritdoc/>
    public bool Picks => recording.Picks;

    /// <inheritdoc/>
    /// <exception cref="ReplayDivergedException">
    /// The run requests a different choice than the recorded run did, or more choices.
    /// </exception>
    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound)
    {
        ushort question = ChoiceRecording.Fingerprint(site, machine, ordinal, bound);
        bool isOther = _position < recording.Count ? question != recording.QuestionAt(_position) : recording.Omitted == 0;
        if (isOther && site.IsOptional)
        {
            return 0;
        }

        if (_position >= recording.Count)
        {
            return _omitted is not null && _asked++ < recording.Omitted
                ? _omitted.Next(site, machine, ordinal, bound)
                : throw new ReplayDivergedException(
                    $"the run requests a choice ({site.Name}) after all {recording.Count + recording.Omitted} recorded ones");
        }

        if (isOther)
        {
            throw new ReplayDivergedException(
                $"choice {_position} differs from the recording; now it is {site.Name} for machine {machine}, ordinal "
                    + $"{ordinal}, below {bound}");
        }

        uint value = recording.ValueAt(_position++);
        return value < bound ? value
            : throw new ReplayDivergedException($"choice {_position - 1} ({site.Name}) was {value}, which is not below {bound}");
    }

    /// <inheritdoc/>
    /// <exception cref="ReplayDivergedException">The pick does not match the recording.</exception>
    public uint Pick(ChoiceSite site, ulong ordinal, ReadyList ready) =>
        ready.Count == 1 ? 0 : Next(site, machine: 0, ordinal, (uint)ready.Count);
}
