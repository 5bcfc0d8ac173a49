using SimGraph.Runtime.Time;

namespace SimGraph.Simulation.Faults;

/// <summary>A fault that ends after a while.</summary>
public static class TemporaryFault
{
    /// <summary>Begins a fault, and ends it after the duration or when it is cancelled.</summary>
    public static async Task RunAsync(
        TimeProvider clock, Action begin, Action end, TimeSpan duration, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(begin);
        ArgumentNullException.ThrowIfNull(end);
        begin();
        try
        {
            await clock.DelayAsync(duration, cancellationToken);
        }
        finally
        {
            end();
        }
    }
}
