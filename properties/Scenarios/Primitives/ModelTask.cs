using SimGraph.Runtime.Tasks;

namespace SimGraph.Properties.Primitives;

/// <summary>A task and its outcome.</summary>
internal sealed class ModelTask
{
    /// <summary>The running task; null until its scope has started it.</summary>
    public ScopedTask? Started { get; set; }

    public bool HasEnded { get; private set; }

    public TimeSpan EndedAt { get; private set; }

    /// <summary>The exception that ended the task, if its scope must treat it as a failure.</summary>
    public Exception? Failure { get; private set; }

    public void End(TimeSpan now, Exception? failure)
    {
        HasEnded = true;
        EndedAt = now;
        Failure = failure;
    }
}
