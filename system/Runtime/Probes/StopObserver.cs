using Microsoft.Coyote.Rewriting;

namespace SimGraph.Runtime.Probes;

/// <summary>Finds the <see cref="IStopObserver"/> of the running task, because locks and mailboxes have no platform.</summary>
/// <remarks>Coyote fails a schedule in which rewritten code reads the current context.</remarks>
[SkipRewriting]
internal static class StopObserver
{
    /// <summary>Null in production, under Coyote, and on machines that do not run the database.</summary>
    public static IStopObserver? Current => (SynchronizationContext.Current as IStopObserverOwner)?.StopObserver;

    /// <summary>Call it before the fast path, so that a lost token shows even if the call need not wait.</summary>
    public static void CheckToken(string wait, CancellationToken cancellationToken)
    {
        if (!cancellationToken.CanBeCanceled)
        {
            Current?.WaitsWithoutToken(wait);
        }
    }
}
