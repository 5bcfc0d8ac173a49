// Blocking disk calls of hosted programs. The machine's kernel executes each call as a separate task while the program's thread waits.

using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>Accesses the disk of a process's machine.</summary>
internal sealed class DiskCalls(HostedProcess process, ThreadControl threads)
{
    /// <summary>Blocks until the operation has ended. Returns 0, a count, or a negated errno.</summary>
    public long Run(FileOperation operation)
    {
        long result = Complete(operation);
        bool hasFailed = -result is ErrorNumber.InputOutput or ErrorNumber.NoSpace;
        if (hasFailed || operation.Work is not null)
        {
            process.Trails.OnDiskResult(hasFailed);
        }

        return result;
    }

    private long Complete(FileOperation operation)
    {
        if (operation.Work is null)
        {
            return operation.Result;
        }

        long? result = null;
        process.Kernel.Run("disk", async _ =>
        {
            result = await process.Files.RunAsync(operation);
            process.CheckWaits();
        });
        threads.Wait(() => result is not null, Timeout.Infinite, "the disk");
        return result.GetValueOrDefault();
    }
}
