using SimGraph.Simulation.Choices;

namespace SimGraph.Hosting.Reuse;

/// <summary>Lets a run be repeated although its source of choices has state: the source is asked only once for each position.</summary>
/// <param name="inner">The source.</param>
/// <param name="answers">Shared by the repetitions, each of which has an object of its own.</param>
internal sealed class RememberedChoices(IChoiceSource inner, List<uint> answers) : IChoiceSource
{
    private int _position;

    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound)
    {
        if (_position == answers.Count)
        {
            answers.Add(inner.Next(site, machine, ordinal, bound));
        }

        // A repetition that diverges may ask with another bound. Its hash shows the difference.
        return answers[_position++] % bound;
    }
}
