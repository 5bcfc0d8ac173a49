namespace SimGraph.Hosting.Model.Judging.Rules;

internal sealed class ResourceLeak : RequestRule
{
    public override string Name => "resource-leak";

    public override string Claim => "Connections, transactions and locks are returned after a failure.";

    public override string Predicate => "leaks a resource";

    public override string Repair => "Release it with `using`, or in a finally block that no cancelled token can skip.";

    public override Judgement Check(Evidence evidence)
    {
        if (evidence.Trial.Leak is not { } resource || evidence.Expected.Plan.References.Any(static usual => usual.Leak is not null))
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
