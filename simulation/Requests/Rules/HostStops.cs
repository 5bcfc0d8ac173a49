using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class HostStops : RequestRule
{
    public override string Name => "host-stops";

    public override string Claim => "The host keeps running after a failed call.";

    public override string Predicate => "stops the host";

    public override string Repair => "Catch the exception inside the loop of the background service, and try again in the next round.";

    public override Judgement Check(Evidence evidence)
    {
        if (!evidence.UsuallyEnds || !Expectation.OutcomesOf(evidence.Trial).Any(static outcome => outcome.HasHostStopped))
        {
            return Judgement.Sound;
        }

        // One missing catch in a worker lets the exceptions of all its calls escape.
        RequestError? exception = evidence.Errors.LastOrDefault();
        string? place = exception?.OutermostMethod is { } method ? $"at {method}" : exception?.Signature;
        return Judgement.Error() with { Exception = exception, SharedCause = place is null ? null : $"{Name} {place}" };
    }
}
