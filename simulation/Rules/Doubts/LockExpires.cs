using System.Net;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts.Experiments;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// What blocks a retry may end by itself. Examples are a lease in a column such as <c>locked_until</c>, a lock in Redis with a time to
/// live, a rate limit, and an open circuit breaker.
/// </summary>
internal sealed class LockExpires : Doubt
{
    public override string Name => "lock-expires";

    /// <summary>Whether the application seems to refuse the retry on purpose, and only for a while.</summary>
    public static bool LooksTemporary(Evidence evidence)
    {
        RequestOutcome retry = evidence.Trial.Second!;

        // A crashed process cannot release its locks, so they can only expire.
        if (evidence.Kind.KillsHost)
        {
            return true;
        }

        if ((HttpStatusCode)retry.Status is HttpStatusCode.TooManyRequests or HttpStatusCode.ServiceUnavailable)
        {
            return true;
        }

        bool hasAskedCache = retry.Calls.Any(static call => call.Protocol.Role == ServerRole.Cache);
        return hasAskedCache && retry.Status != RequestOutcome.Hung && !Statuses.IsServerError(retry.Status);
    }

    public override bool AppliesTo(Breach breach, Evidence evidence) => breach.Harm switch
    {
        Harm.Blockage => LooksTemporary(evidence) || evidence.LateSuccess is not null,
        Harm.Remains => OnlyTakesLease(evidence.Fault!),
        Harm.Unfinished => evidence.Trial.RetryMinutes is not null && RetryHelps(evidence),
        _ => false,
    };

    public override string Condition(Breach breach, Evidence evidence)
    {
        if (evidence is { LateSuccess: not null } or { Trial.RetryMinutes: not null })
        {
            return "clients repeat the request until it works again";
        }

        return breach.Harm == Harm.Remains ? "this is a lease that expires" : "a circuit breaker, a limit or a lock expires later";
    }

    public override Experiment? ExperimentFor(Breach breach, Evidence evidence) =>
        breach.Harm == Harm.Unfinished ? null : Experiment.Wait;

    private static bool RetryHelps(Evidence evidence) => Experiment.Retry.ResultIn(evidence).Helps == true;

    private static bool OnlyTakesLease(FaultEvidence fault)
    {
        bool setsDeadline = fault.Unusual.Has(static part => part is { IsUpdate: true, Cells: [{ Deadline: not null }] });
        bool changesNoAmount = fault.Regular.HasOnly(static part => part is { IsUpdate: true, Growth: null });
        return setsDeadline && changesNoAmount;
    }
}
