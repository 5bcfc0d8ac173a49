using SimGraph.Runtime.Tasks;

namespace SimGraph.Properties.Primitives;

/// <summary>A task and the time at which it ended.</summary>
internal sealed class ModelTask
{
    /// <summary>The running task; null until its scope has started it.</summary>
    public ScopedTask? Started { get; set; }

    public bool HasEnded { get; private set; }

    public TimeSpan EndedAt { get; private set; }

    public void End(TimeSpan now)
    {
        HasEnded = true;
        EndedAt = now;
    }
}
