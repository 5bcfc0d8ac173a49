namespace SimGraph.Simulation.Choices;

/// <summary>
/// Gives constant answers at some choice sites and forwards the others. If a failure still occurs, it does not depend on the fixed sites.
/// </summary>
public sealed class FixedSites(IChoiceSource inner, IReadOnlyDictionary<string, FixedAnswer> answers) : IChoiceSource
{
    /// <inheritdoc/>
    public bool Picks => inner.Picks;

    /// <summary>Creates seeded choices with some sites fixed.</summary>
    public static FixedSites Of(ulong seed, params (string Site, FixedAnswer Answer)[] answers) =>
        new(new SeededChoices(seed), answers.ToDictionary(answer => answer.Site, answer => answer.Answer, StringComparer.Ordinal));

    /// <inheritdoc/>
    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound)
    {
        ArgumentNullException.ThrowIfNull(site);
        return answers.TryGetValue(site.Name, out FixedAnswer answer) || (site.Group is { } group && answers.TryGetValue(group, out answer))
            ? answer == FixedAnswer.Least ? 0 : bound - 1
            : inner.Next(site, machine, ordinal, bound);
    }
}
