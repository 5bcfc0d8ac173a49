using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Doubts;

/// <summary>
/// The exit of a process releases what no code of the application uses any more, such as an idle socket. The warning is minor, except with
/// <c>--leaks</c>.
/// </summary>
internal sealed class ReleasedAtExit : StopDoubt
{
    public override string Name => "released-at-exit";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) =>
        stop.Owner == OwnerKind.Program && work is { RunsOwnCode: false };

    public override string Condition(StopEvidence stop) => "the process exits when Main returns";

    public override bool IsMinor(StopEvidence stop, ObservedWork? work) => true;
}
