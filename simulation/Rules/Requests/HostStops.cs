using SimGraph.Rules.Comparison;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Requests;

/// <summary>
/// The whole application has ended. For example, a database error escapes from <c>BackgroundService.ExecuteAsync</c>, so .NET stops the
/// host.
/// </summary>
internal sealed class HostStops : RequestRule
{
    public override string Name => "host-stops";

    public override string Claim => "The host keeps running after a failed call.";

    public override string Predicate => "stops the host";

    public override string Repair => "Catch the exception inside the loop of the background service, and try again in the next round.";

    public override Breach? Check(Evidence evidence)
    {
        if (!evidence.UsuallyEnds || !evidence.Trial.Outcomes().Any(static outcome => outcome.HasHostStopped))
        {
            return null;
        }

        // One missing catch in a worker lets the exceptions of all its calls escape.
        RequestError? exception = evidence.Errors.LastOrDefault();
        string? place = exception?.Frames is [.., var outermost] ? $"at {outermost.Method}" : exception?.Signature;
        return new Breach
        {
            Subject = evidence.IsBackground ? "Background work" : null,
            Exception = exception,
            SharedCause = place is null ? null : $"{Name} {place}",
        };
    }
}
