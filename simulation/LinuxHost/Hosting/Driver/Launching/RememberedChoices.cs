using SimGraph.Simulation.Choices;

namespace SimGraph.Hosting.Driver.Launching;

/// <summary>Makes a run repeatable with a stateful choice source, by querying the source only once per position.</summary>
/// <param name="inner">The stateful source.</param>
/// <param name="answers">The recorded choices, shared by all repetitions. Each repetition needs its own instance of this class.</param>
internal sealed class RememberedChoices(IChoiceSource inner, List<uint> answers) : IChoiceSource
{
    private int _position;

    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound)
    {
        if (_position == answers.Count)
        {
            answers.Add(inner.Next(site, machine, ordinal, bound));
        }

        // A repetition that diverges may pass a different bound. Its hash reveals the divergence.
        return answers[_position++] % bound;
    }
}
