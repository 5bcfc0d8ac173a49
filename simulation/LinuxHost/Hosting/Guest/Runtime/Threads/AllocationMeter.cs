// The simulator runs on the threads of a program, so the runtime's counters include its allocations. A meter adds up only the intervals in
// which the program's code runs. It starts when the program first reads a counter, and costs almost nothing until then.
//
// So only the differences between a program's readings are meaningful.

using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Counts the bytes that a program allocates on one thread. Only that thread may call it.</summary>
internal sealed class AllocationMeter(HostedThread thread)
{
    // No running program has allocated nothing.
    private const long InitialBytes = 1 << 16;

    private long _bytes = InitialBytes;
    private long _start;
    private bool _isCounting;
    private bool _readsRuntime;

    /// <summary>Leaves out what the calling thread allocates until the result is disposed.</summary>
    public static Exclusion Exclude() => new(ThreadControl.Self?.Allocations is { _isCounting: true } meter && meter.Stop() ? meter : null);

    /// <summary>Returns the program's count, or zero if the caller needs that of the runtime.</summary>
    public long Read(bool ofProcess)
    {
        if (_readsRuntime || Caller.Process is not { } process)
        {
            return 0;
        }

        process.Core.AllocatedBytes ??= InitialBytes;
        Stop();
        Start();
        return ofProcess ? process.Core.AllocatedBytes.Value : _bytes;
    }

    /// <summary>Called when the program's code starts or continues.</summary>
    public void Start()
    {
        if (thread.Process!.Core.AllocatedBytes is not null)
        {
            (_start, _isCounting) = (ReadRuntime(), true);
        }
    }

    /// <summary>Returns whether the meter was counting.</summary>
    public bool Stop()
    {
        if (!_isCounting)
        {
            return false;
        }

        _isCounting = false;
        long bytes = ReadRuntime() - _start;
        _bytes += bytes;
        thread.Process!.Core.AllocatedBytes += bytes;
        return true;
    }

    private long ReadRuntime()
    {
        _readsRuntime = true;
        long bytes = GC.GetAllocatedBytesForCurrentThread();
        _readsRuntime = false;
        return bytes;
    }

    internal readonly struct Exclusion(AllocationMeter? stopped) : IDisposable
    {
        public void Dispose() => stopped?.Start();
    }
}
