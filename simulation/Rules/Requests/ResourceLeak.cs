using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

/// <summary>
/// After the trial, more connections, transactions or locks are in use than before it. For example, an exception skips
/// <c>connection.Close()</c>, so the pool shrinks with each failure.
/// </summary>
internal sealed class ResourceLeak : RequestRule
{
    public override string Name => "resource-leak";

    public override string Claim => "Connections, transactions and locks are returned after a failure.";

    public override string Assumption => "The resource is not kept on purpose, and nothing releases it later.";

    public override string Predicate => "leaks a resource";

    public override string Repair => "Release it with `using`, or in a finally block that no cancelled token can skip.";

    public override IReadOnlyList<Doubt> Doubts { get; } = [new TestDouble()];

    public override Breach? Check(Evidence evidence)
    {
        if (evidence.Trial.Leak is not { } resource)
        {
            return null;
        }

        IReadOnlyList<TrialResult> references = evidence.Expected.Plan.References;
        if (references.All(static usual => usual.Leak is null))
        {
            return new Breach
            {
                Observation = $"One more {resource} than before stays in use. Without the fault, it is returned.",
                WiderCause = $"no-recovery {evidence.Expected.Plan.Route}",
            };
        }

        // If only some executions without a fault keep one, a pool or a cache may be filling.
        if (evidence.IsBackground || references.Any(static usual => usual.Leak is null))
        {
            return null;
        }

        return new Breach(Harm.ConstantLeak)
        {
            Observation = $"Each request leaves one more {resource} in use, even without the fault.",
            SharedCause = $"{Name} in {evidence.FaultedCall?.Source?.File}",
        };
    }
}
