using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class ResourceLeak : RequestRule
{
    public override string Name => "resource-leak";

    public override string Claim => "Connections, transactions and locks are returned after a failure.";

    public override string Predicate => "leaks a resource";

    public override string Repair => "Release it with `using`, or in a finally block that no cancelled token can skip.";

    public override Judgement Check(Evidence evidence)
    {
        IReadOnlyList<TrialResult> references = evidence.Expected.Plan.References;
        if (evidence is { Trial.Leak: { } always, IsBackground: false } && references.All(static usual => usual.Leak is not null))
        {
            return Judgement.Error().Unless(evidence.Struck?.Protocol == CallProtocol.Sqlite, "only the test leaves it open") with
            {
                Observation = $"Each request leaves one more {always} in use, even without the fault.",
                SharedCause = $"{Name} in {evidence.Struck?.File}",
            };
        }

        if (evidence.Trial.Leak is not { } resource || references.Any(static usual => usual.Leak is not null))
        {
            return Judgement.Sound;
        }

        return Judgement.Error() with
        {
            Observation = $"One more {resource} than before stays in use. Without the fault, it is returned.",
            WiderCause = $"no-recovery {evidence.Expected.Plan.Route}",
        };
    }
}
