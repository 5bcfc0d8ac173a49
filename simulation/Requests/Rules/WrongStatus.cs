using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class WrongStatus : RequestRule
{
    public override string Name => "wrong-status";

    public override string Claim => "The failure of a server is not reported as a mistake of the client.";

    public override string Predicate => "blames the client";

    public override string Repair => "Catch only the errors that the client has caused, and answer others with 500 or 503.";

    public override string FamilyOf(Evidence evidence) => "status";

    public override Judgement Check(Evidence evidence) =>
        evidence.Fault is { HasFailed: true } && Statuses.BlamesClient(evidence.Trial.First.Status)
            ? Judgement.Warning("clients do not rely on the status") with { IsMinor = true }
            : Judgement.Sound;
}
