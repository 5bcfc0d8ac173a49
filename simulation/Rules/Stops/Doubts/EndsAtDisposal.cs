using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Doubts;

/// <summary>An object with both a stop and a disposal may keep some work between them, such as a timer.</summary>
internal sealed class EndsAtDisposal : StopDoubt
{
    public override string Name => "ends-at-disposal";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) =>
        stop.Active is null ? stop.PrecedesDisposal : stop.HasSuccessor;

    public override string Condition(StopEvidence stop) => "the work may continue until the disposal or a further stop";
}
