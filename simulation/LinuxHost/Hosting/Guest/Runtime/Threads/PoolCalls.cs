using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Handles the methods of <see cref="ThreadPool"/> with the pool of the calling process.</summary>
internal static class PoolCalls
{
    /// <summary>Returns null for calls that do not concern the pool.</summary>
    public static int? Answer(ProcessThreadPool pool, HostedThread self, ThreadCall call, object? subject, int number) => call switch
    {
        ThreadCall.ProcessorCount when pool.Processors > 0 => pool.Processors,
        ThreadCall.ThreadCount => pool.ThreadCount,
        ThreadCall.PendingWork => pool.Pending,
        ThreadCall.CompletedWork => pool.Completed & int.MaxValue,
        ThreadCall.GetMinThreads => Select(pool.Size.Min, number),
        ThreadCall.GetMaxThreads => Select(pool.Size.Max, number),
        ThreadCall.GetAvailableThreads => Select(pool.Available, number),
        ThreadCall.SetMinThreads => Adjust(pool, pool.Size.TrySetMin(number, (int)subject!)),
        ThreadCall.SetMaxThreads => Adjust(pool, pool.Size.TrySetMax(number, (int)subject!)),
        ThreadCall.BeginBlocking => self.Work is null ? 0 : CountBlocked(pool, 1),
        ThreadCall.EndBlocking => CountBlocked(pool, -1),
        ThreadCall.TakeBackWork => pool.TryTakeBack(subject!, self) ? 1 : 0,
        ThreadCall.ReportProgress => 0,
        _ => null,
    };

    private static int Select((int Workers, int Ports) counts, int index) => index == 0 ? counts.Workers : counts.Ports;

    private static int CountBlocked(ProcessThreadPool pool, int change)
    {
        pool.Size.Blocked += change;
        return Adjust(pool, succeeded: true);
    }

    private static int Adjust(ProcessThreadPool pool, bool succeeded)
    {
        pool.Adjust();
        return succeeded ? 1 : 0;
    }
}
