using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Requests.Doubts;

/// <summary>
/// Code may expect that an object is gone, and lose nothing. For example, a watchdog cancels a <c>CancellationTokenSource</c> that its
/// request has already disposed, or a worker replaces a connection that a failure has closed.
/// </summary>
internal sealed class ExpectedDisposal : Doubt
{
    public override string Name => "expected-disposal";

    public override bool AppliesTo(Breach breach, Evidence evidence)
    {
        if (breach.Harm != Harm.LateException || evidence.Fault is { Missing.IsEmpty: false })
        {
            return false;
        }

        bool hasWorkerRecovered = evidence is { IsBackground: true, Kind: CallFailureTrial or TimeoutTrial };
        return hasWorkerRecovered || breach.Exception is { IsCaughtByType: true } or { IsOfSignal: true };
    }

    public override string Condition(Breach breach, Evidence evidence) => "the code expects this exception, and skips nothing that matters";

    // A token source and a timer cannot be asked whether they are disposed, so this catch is the usual idiom.
    public override Breach Refine(Breach breach, Evidence evidence) =>
        breach with { IsMinor = breach.Exception is { IsCaughtByType: true, IsOfSignal: true } };
}
