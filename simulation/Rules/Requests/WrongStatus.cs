using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A server has failed, and the client gets a status such as 400 or 404. It will then not try again. For example, <c>catch (Exception)</c>
/// turns a broken database connection into status 400. A violation is a minor warning.
/// </summary>
internal sealed class WrongStatus : RequestRule
{
    public override string Name => "wrong-status";

    public override string Claim => "The failure of a server is not reported as a mistake of the client.";

    public override string Predicate => "blames the client";

    public override string Repair => "Catch only the errors that the client has caused, and answer others with 500 or 503.";

    public override IReadOnlyList<Doubt> Doubts { get; } = [new ToleratedAnswer()];

    public override string FamilyOf(Evidence evidence) => "status";

    public override Breach? Check(Evidence evidence)
    {
        int status = evidence.Trial.First.Status;
        if (evidence.Fault is not { HasFailed: true } || !Statuses.BlamesClient(status))
        {
            return null;
        }

        return new Breach(Harm.WrongAnswer) { WrongAnswer = $"status {status} for a failure of the server", IsMinor = true };
    }
}
