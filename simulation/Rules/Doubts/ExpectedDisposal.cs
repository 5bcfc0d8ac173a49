using SimGraph.Rules.Comparison;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// Code may expect that an object is disposed. For example, a watchdog cancels a <c>CancellationTokenSource</c> that its request has
/// already disposed. The warning is minor if a catch clause or its filter names the exception.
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

    // A token source cannot be asked whether it is disposed, nor the writer of a channel whether that is closed. So they need this catch.
    public override Breach Refine(Breach breach, Evidence evidence)
    {
        bool isUsualSignal = breach.Exception is { IsOfSignal: true } or { IsOfDisposedObject: false, IsInvalidUse: true };
        return breach with { IsMinor = isUsualSignal && breach.Exception is { IsCaughtByType: true } };
    }
}
