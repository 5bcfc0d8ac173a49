using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// An application may continue without a cache or another service on purpose. For example, an order is accepted although the call that
/// sends its confirmation mail has failed.
/// </summary>
internal sealed class OptionalCall : Doubt
{
    public override string Name => "optional-call";

    public override bool AppliesTo(Breach breach, Evidence evidence)
    {
        if (evidence is not { FaultedCall: { } call, IsBackground: false, Kind.ReplacesHost: false, Answer: not AnswerChange.Error })
        {
            return false;
        }

        bool isOutsideDatabase = call.Protocol.Role is ServerRole.Cache or ServerRole.Service;
        return breach.Harm switch
        {
            Harm.Loss => isOutsideDatabase,

            // The doubt excuses a call that is missing, but not one that is sent twice.
            Harm.Remains => isOutsideDatabase && LookupCall.ChangesSentAgainByRetry(evidence).IsEmpty,

            // The rows are as usual, so this write has changed nothing that matters to them.
            Harm.IgnoredCall => isOutsideDatabase || call.Writes,
            _ => false,
        };
    }

    public override string Condition(Breach breach, Evidence evidence) => "the failed call is optional";
}
