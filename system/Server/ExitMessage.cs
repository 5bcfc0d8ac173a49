namespace SimGraph.Server;

/// <summary>The message on standard error that explains an exit code.</summary>
internal static class ExitMessage
{
    // The limit also covers the start of the writing thread, which can take more than a second on a busy machine.
    private static readonly TimeSpan ReaderTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Writes the message, but does not wait for a reader that has stalled.</summary>
    public static async Task WriteAsync(string message)
    {
        // A write to a full pipe blocks its thread until the pipe is read, and cannot be cancelled. Process exit ends it.
        Task written = Task.Run(() => Console.Error.WriteLine($"simgraph-server: {message}"));
        await written.WaitAsync(ReaderTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
