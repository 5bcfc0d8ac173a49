using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Doubts;

// As with requests, a broken rule is an error unless a correct design could look the same. A doubt names such a design, and its condition
// tells the user what to check. A rule lists the doubts that can apply to it. That is the only registration.
/// <summary>A named reason to lower a finding about late work to a warning.</summary>
internal abstract class StopDoubt
{
    /// <summary>Findings show it, so it never changes.</summary>
    public abstract string Name { get; }

    /// <param name="stop">The evidence.</param>
    /// <param name="work">The work that has broken the rule; null if none is known.</param>
    public abstract bool AppliesTo(StopEvidence stop, ObservedWork? work);

    /// <summary>Continues "This is sound if".</summary>
    public abstract string Condition(StopEvidence stop);

    /// <summary>Whether few teams would act on the warning, so that a report only counts it.</summary>
    public virtual bool IsMinor(StopEvidence stop, ObservedWork? work) => false;
}
