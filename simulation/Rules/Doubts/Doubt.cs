using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts.Experiments;

namespace SimGraph.Rules.Doubts;

// A rule says that a trial differs from what is expected. Some correct designs differ in the same way: an outbox sends a message twice, and
// is right if the receiver recognizes the copy. SimGraph cannot see that receiver, so it reports a warning with this condition instead of
// an error. A doubt is one such reason. It has a name that baselines accept, a predicate, and the condition that the user reads.
//
// Three principles hold for every doubt:
// - It reads structure, such as keys, values and the order of calls, but never the meaning of a name. SchemaProperties checks that.
// - It applies only where its condition fits the evidence, because a team may act on that sentence.
// - If SimGraph can try the condition, it does. See Experiment.
//
// A rule lists the doubts that can apply to its breaches. That is the only registration, and it lets each rule be understood from its own
// file.
//
// With guesses from names, one bug would have different severities in an English and a German schema. The price of reading only structure
// is that some different designs get the same severity:
// - A row with only a key and a counter that the request reads is taken for a rate limit, even if it counts bookings.
// - A whole number beside words, which the request uses nowhere else, is taken for an ID. So a table of such fees is taken for a log.
// - A POST without numbers that precedes the first write and gets a yes or a no is taken for a lookup, even if it sends a mail.
// - A version that two successful requests raise only once is a lost update, just as a count of likes would be.
// - Work that only another process or a nightly job completes is an error if the client's retries are refused for an hour meanwhile.
/// <summary>A named reason to lower an error to a warning.</summary>
internal abstract class Doubt
{
    /// <summary>Findings show it and baselines use it, so it never changes.</summary>
    public abstract string Name { get; }

    /// <summary>Whether the breach looks like the correct design that this doubt stands for.</summary>
    public abstract bool AppliesTo(Breach breach, Evidence evidence);

    /// <summary>Continues "This is sound if". It is called only for a breach to which the doubt applies.</summary>
    public abstract string Condition(Breach breach, Evidence evidence);

    /// <summary>Returns the way to try the condition; null if only the team can know whether it holds.</summary>
    public virtual Experiment? ExperimentFor(Breach breach, Evidence evidence) => null;

    /// <summary>Lets the doubt add what it knows to a breach that it lowers, for example that it is minor.</summary>
    public virtual Breach Refine(Breach breach, Evidence evidence) => breach;
}
