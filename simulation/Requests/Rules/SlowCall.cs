using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class SlowCall : RequestRule
{
    public override string Name => "slow-call";

    public override string Claim => "A call that is only slow causes no failure.";

    public override string Predicate => "fails";

    public override string Repair =>
        "Await each operation before its DbContext or connection is used again or disposed, or give each task its own.";

    public static string CauseOf(RequestError? exception) => $"slow-call {exception?.Signature}";

    public override Judgement Check(Evidence evidence)
    {
        if (evidence is not { Trial.Trial.Kind: DelayTrial, IsBackground: false, Expected.Repeats: true })
        {
            return Judgement.Sound;
        }

        return evidence.Trial.First.Errors.FirstOrDefault(static error => error.IsInvalidUse) is { } misuse
            ? Judgement.Error() with { Exception = misuse, SharedCause = CauseOf(misuse) } : Judgement.Sound;
    }
}
