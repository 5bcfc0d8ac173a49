namespace SimGraph.Simulation.Choices;

/// <summary>Forwards and counts all choices, and captures one of them.</summary>
/// <param name="inner">The source that makes the choices.</param>
/// <param name="watched">Zero-based number of the choice to capture; negative for none.</param>
internal sealed class CountedChoices(IChoiceSource inner, long watched = -1) : IChoiceSource
{
    public long Count { get; private set; }

    /// <summary>The captured choice; null until it has been made.</summary>
    public MadeChoice? Watched { get; private set; }

    public bool Picks => inner.Picks;

    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound)
    {
        uint value = inner.Next(site, machine, ordinal, bound);
        if (Count++ == watched)
        {
            Watched = new MadeChoice(site.Name, machine, ordinal, bound, value);
        }

        return value;
    }
}
