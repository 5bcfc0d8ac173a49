using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// A doubt that some single changes do not matter, such as a row of a log. Several such doubts can together excuse a breach: a retry may
/// add a row to a log, and also raise a version.
/// </summary>
internal abstract class DoubtAboutChanges : Doubt
{
    public sealed override bool AppliesTo(Breach breach, Evidence evidence) =>
        breach.Difference.HasOnly(change => Excuses(change, breach, evidence));

    public sealed override string Condition(Breach breach, Evidence evidence) =>
        Condition(breach.Difference.Where(change => Excuses(change, breach, evidence)), breach);

    /// <param name="change">A part of the breach's difference.</param>
    /// <param name="breach">The whole breach.</param>
    /// <param name="evidence">Its trial.</param>
    public abstract bool Excuses(EffectPart change, Breach breach, Evidence evidence);

    /// <summary>Lists the tables, columns or calls of some changes.</summary>
    protected static string NamesOf(Effect changes) =>
        string.Join(", ", changes.Parts.Select(static part => part.Name).Distinct().Order(StringComparer.Ordinal));

    /// <summary>Continues "This is sound if", for the changes that the doubt excuses.</summary>
    protected abstract string Condition(Effect excused, Breach breach);
}
