using SimGraph.Rules.Calls;
using SimGraph.Simulation.Faults;

namespace SimGraph.Rules.Trials;

/// <summary>
/// No call fails or overlaps. What is tried lies in the other parts of the trial: its state, or a partner that runs before or after the
/// request. Unlike a <see cref="Reference"/>, it is judged.
/// </summary>
internal sealed class UndisturbedTrial : TrialKind
{
    public override string Name => "Undisturbed";

    public override MachineFaultKind? Fault => null;

    // The sequences of all other pairs are references.
    public override IEnumerable<RequestTrial> Select(TrialSelection selection)
    {
        bool usesCacheServer = selection.Usual.Calls.Any(static call => call.Protocol.Role == ServerRole.Cache);
        foreach (ActorPair pair in selection.Pairs.Where(static pair => pair.IsSwapped || pair.FurtherRequest != FurtherRequest.None))
        {
            RequestTrial sequence = pair.AsActorsOf(new(this) { IsOfPartner = pair.IsSwapped });
            yield return sequence;

            // A partner on a second host cannot clear what the first host keeps in memory.
            if (pair.KeptLoad is not null && !usesCacheServer)
            {
                yield return sequence with { UsesReplica = true };
            }
        }
    }

    // This is the write after a cached read. TrialText has the conditions of probes and swaps.
    public override string Condition(ObservedCall? call, string? partner) => $"{partner} changes its data";

    // Only the probe with many jobs holds a call.
    public override string Story(RequestTrial trial, ObservedCall call) => "the worker waits until all requests have been accepted";
}
