namespace SimGraph.Soak.Nightly.Workers;

/// <summary>A worker process ended in the middle of its work.</summary>
internal sealed class WorkerEndedException(int exitCode, ulong? seed, string errors) : Exception(
    exitCode == WorkerProtocol.OutOfMemoryExitCode ? "the runs needed more memory than --memory-limit allows"
        : $"the process ended with exit code {exitCode}\n{errors}".TrimEnd())
{
    public bool IsOutOfMemory => exitCode == WorkerProtocol.OutOfMemoryExitCode;

    /// <summary>The last seed that it announced.</summary>
    public ulong? Seed => seed;
}
