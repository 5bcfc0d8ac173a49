using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Doubts.Experiments;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Requests;

/// <summary>A breach of a rule with its rank: an error, or a warning with the doubts that have lowered it.</summary>
/// <param name="Rule">The rule that is broken.</param>
/// <param name="Breach">What is wrong.</param>
internal sealed record Ruling(RequestRule Rule, Breach Breach)
{
    /// <summary>None for an error. There are several only if each excuses some of the changes.</summary>
    public IReadOnlyList<Doubt> Doubts { get; private init; } = [];

    /// <summary>The experiment that may still refute the doubt; null if there is none, or if the trial has carried it out.</summary>
    public Experiment? Pending { get; private init; }

    /// <summary>The sentences about the conditions that were tried, or could not be.</summary>
    public IReadOnlyList<string> Tried { get; private init; } = [];

    /// <summary>The <see cref="Comparison.Witness"/> of any error of its trial; null if there is none.</summary>
    public string? Witness { get; init; }

    public bool IsError => Doubts is [];

    public bool IsMinor => !IsError && Breach.IsMinor;

    /// <summary>Ranks a breach. The first doubt that applies and is not refuted counts, unless a later one makes it minor.</summary>
    public static Ruling Of(RequestRule rule, Breach breach, Evidence evidence)
    {
        Doubt[] doubts = [.. rule.Doubts, .. SharedDoubts.OfAllRules];
        List<Ruling> warnings = [];
        List<string> refutations = [];
        foreach (Doubt doubt in doubts.Where(doubt => doubt.AppliesTo(breach, evidence)))
        {
            Experiment? experiment = doubt.ExperimentFor(breach, evidence);
            ExperimentResult result = experiment?.ResultIn(evidence) ?? default;
            string[] sentences = result.Sentence is null ? [] : [result.Sentence];
            if (result.Helps == false)
            {
                refutations.AddRange(sentences);
                continue;
            }

            warnings.Add(new Ruling(rule, doubt.Refine(breach, evidence))
            {
                Doubts = [doubt],
                Pending = result.Helps is null ? experiment : null,
                Tried = sentences,
            });
        }

        Ruling ruling = warnings.Find(static warning => warning.IsMinor)
            ?? warnings.FirstOrDefault()
            ?? new Ruling(rule, breach) { Doubts = FindJointDoubts(doubts.OfType<DoubtAboutChanges>(), breach, evidence) };

        // A refuted doubt explains why the breach is an error. Beside the condition of another doubt, it would only confuse.
        return ruling.IsError
            ? ruling with { Tried = [.. refutations.Distinct()], Witness = Comparison.Witness.Of(breach, evidence) }
            : ruling;
    }

    /// <summary>Returns the doubts that together excuse each change of a breach; none if a change has no excuse.</summary>
    private static Doubt[] FindJointDoubts(IEnumerable<DoubtAboutChanges> doubts, Breach breach, Evidence evidence)
    {
        List<Doubt> needed = [];
        foreach (EffectPart change in breach.Difference.Parts)
        {
            if (doubts.FirstOrDefault(doubt => doubt.Excuses(change, breach, evidence)) is not { } excuse)
            {
                return [];
            }

            needed.Add(excuse);
        }

        return [.. needed.Distinct()];
    }
}
