using SimGraph.Rules.Calls;
using SimGraph.Simulation.Faults;

namespace SimGraph.Rules.Trials;

/// <summary>
/// A trial that holds one call back on its way to the server, and lets something happen meanwhile. Afterwards the guest releases the
/// call, waits for the answer and the background work, and repeats the request if it has failed. With another
/// <see cref="RequestTrial.Part"/>, the server executes the call, and only its answer or its commit is held.
/// </summary>
internal abstract class HeldCallTrial : TrialKind
{
    public sealed override MachineFaultKind? Fault => MachineFaultKind.Hold;

    /// <summary>Whether the trial makes sense only before the answer, so that the guest does not wait for a call after it.</summary>
    public virtual bool NeedsOpenRequest => false;

    /// <summary>Whether the code that the request does not await is held too, until <see cref="Disturb"/> has returned.</summary>
    public virtual bool HoldsTasks => false;

    /// <summary>Runs in the application's own thread at the moment of the call, and so must not wait.</summary>
    public virtual void OnCall(IHeldCall held)
    {
    }

    /// <summary>Runs while the call is held.</summary>
    public abstract void Disturb(IHeldCall held);

    public abstract override string Story(RequestTrial trial, ObservedCall call);
}
