using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

/// <summary>
/// The application sends an access token after its <c>expires_in</c>. For example, a singleton keeps an OAuth token after it has expired.
/// The stub of the test still accepts it, but the real server would not.
/// </summary>
internal sealed class ExpiredToken : RequestRule
{
    public override string Name => "expired-token";

    public override string Claim => "An access token is not sent after its lifetime.";

    public override string Assumption => "The real server refuses a token after its stated lifetime.";

    public override string Predicate => "sends an expired token";

    public override string Repair => "Keep the time of expiry with the token, and ask for a new one shortly before it.";

    public override IReadOnlyList<Doubt> Doubts { get; } = [new RenewedOnRefusal()];

    public override Breach? Check(Evidence evidence)
    {
        RequestOutcome outcome = evidence.Trial.First;
        IEnumerable<Breach> breaches =
            from call in outcome.Calls
            where evidence.State?.Kind == StateKind.Later
            let token = outcome.Tokens.LastOrDefault(one => one.Hash == call.SentToken && one.IssuedAt <= call.At)
            where token is not null && call.At > token.IssuedAt + token.Lifetime

            // The server has refused it, and the application has asked for a new one.
            where !outcome.Tokens.Any(one => one.IssuedAt > call.At)
            select new Breach
            {
                Observation = $"{call.Name} has a token that was issued {TrialText.Describe(call.At - token.IssuedAt)} earlier, "
                    + $"for {TrialText.Describe(token.Lifetime)}.",
                SharedCause = $"{Name} in {call.Source?.File}",
            };
        return breaches.FirstOrDefault();
    }
}
