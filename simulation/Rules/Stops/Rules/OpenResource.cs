using SimGraph.Rules.Stops.Doubts;
using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Rules;

/// <summary>
/// A socket, a file, a mapped view or a watcher is open at the end of a test or of <c>Main</c>. For example, a test leaves a listener on a
/// port that the next test needs.
/// </summary>
internal sealed class OpenResource : StopRule
{
    public override string Name => "open-resource";

    public override string Claim => "A test or a program closes its sockets and files.";

    public override IReadOnlyList<StopDoubt> Doubts => [new NeverStopped(), new ReleasedAtExit()];

    public override StopBreach? Check(StopEvidence stop) => stop.Remaining is { State: WorkState.IsOpen } resource
        ? new StopBreach($"{resource.Name} is open after {stop.Name}", resource, "Dispose it, for example with a using statement.")
        : null;
}
