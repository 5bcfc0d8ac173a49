using SimGraph.Hosting.Requests.Calls;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>
/// No call fails or overlaps. What is tried lies in the other parts of the trial: its state, or a partner that runs before or after the
/// request. Unlike a <see cref="Reference"/>, it is judged.
/// </summary>
internal sealed class UndisturbedTrial : TrialKind
{
    public override string Name => "Undisturbed";

    public override MachineFaultKind? Fault => null;

    public override IEnumerable<RequestTrial> Select(TrialSelection selection) => [];

    // This is the write after a cached read. TrialText has the conditions of probes and swaps.
    public override string Condition(ObservedCall? call, string? partner) => $"{partner} changes its data";

    // Only the probe with many jobs holds a call.
    public override string Story(RequestTrial trial, ObservedCall call) => "the worker waits until all requests have been accepted";
}
