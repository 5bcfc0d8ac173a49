namespace SimGraph.Runtime.Tasks;

/// <summary>A task in a scope, with its name and the source location that started it.</summary>
public sealed class ScopedTask
{
    // Created without RunContinuationsAsynchronously, like the task of an async method. With that option, WhenAll over completions would
    // continue on the thread pool, which a simulation does not control. An awaiter may therefore resume on the stack of the ending task.
    private readonly TaskCompletionSource _completion = new();

    internal ScopedTask(string path, string sourceFile, int sourceLine, TimeSpan startedAt, CancellationToken stopping)
    {
        Stopping = stopping;
        Path = path;
        SourceFile = sourceFile;
        SourceLine = sourceLine;
        StartedAt = startedAt;
    }

    /// <summary>Names of the scopes and of the task, joined by '/': <c>node/peer-2/send</c>.</summary>
    public string Path { get; }

    /// <summary>Source file that called <see cref="TaskScope.Run"/>.</summary>
    public string SourceFile { get; }

    /// <summary>Line in <see cref="SourceFile"/>.</summary>
    public int SourceLine { get; }

    /// <summary>The start time on the monotonic clock.</summary>
    public TimeSpan StartedAt { get; }

    /// <summary>The token passed to the body, which is cancelled when its scope begins to stop.</summary>
    public CancellationToken Stopping { get; }

    /// <summary>Completes when the body has ended; never faults (see <see cref="Failure"/>).</summary>
    public Task Completion => _completion.Task;

    /// <summary>The exception that ended the body; null while it runs, and if it succeeded or was cancelled.</summary>
    public Exception? Failure { get; internal set; }

    internal void Complete() => _completion.TrySetResult();

    /// <inheritdoc/>
    public override string ToString()
    {
        int slash = SourceFile.LastIndexOfAny(['/', '\\']);
        return $"{Path} (started at {SourceFile[(slash + 1)..]}:{SourceLine})";
    }
}
