namespace SimGraph.Runtime.Tasks;

/// <summary>Runs task bodies: on the thread pool in production, and on a machine's scheduler in simulation. Thread-safe.</summary>
public interface ITaskHost
{
    /// <summary>The clock for stop timeouts.</summary>
    TimeProvider Clock { get; }

    /// <summary>
    /// Starts <paramref name="body"/> as a separate task, never on the caller's stack, and returns a task that completes with it.
    /// </summary>
    Task StartAsync(ScopedTask task, Func<Task> body);

    /// <summary>Reports that a task ended with an unexpected exception. Production logs it; a simulation fails the run.</summary>
    void ReportFailure(ScopedTask task, Exception exception);
}
