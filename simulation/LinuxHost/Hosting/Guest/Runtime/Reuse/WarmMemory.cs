// Ended programs leak native memory and pinned buffers, so a warm process is replaced once it is too large. But a large application needs
// a gigabyte just for its code, and a new process would compile all of it again. So the limit follows the size after the first runs.
//
// A worker process may use 1 GiB, or 512 MiB more than it needed in its first eight runs. Near that limit, it is replaced after its run. If
// three quarters of the machine's memory are in use, only the 1 GiB applies.

using System.Runtime.InteropServices;

namespace SimGraph.Hosting.Guest.Runtime.Reuse;

/// <summary>Decides after each run whether a warm process may continue.</summary>
internal sealed unsafe class WarmMemory
{
    /// <summary>The very first runs load little code: for example, they only list tests.</summary>
    public const int WarmUpRuns = 8;

    private const long AlwaysAllowedBytes = 1L << 30;
    private const long LeakedBytesMax = 512 << 20;

    // A process that stays near the limit would be collected after each run.
    private const long FreeBytesMin = 128 << 20;

    private long _warmBytes;
    private long _runs;

    public Func<long> Measure { get; init; } = static () => Environment.WorkingSet;

    public Action Collect { get; init; } = CollectGarbage;

    /// <summary>Whether about three quarters of the memory of the machine or its container were in use at the last collection.</summary>
    public Func<bool> IsScarce { get; init; } = static () =>
        GC.GetGCMemoryInfo() is var memory && memory.MemoryLoadBytes > 0.85 * memory.HighMemoryLoadThresholdBytes;

    private long BytesMax => IsScarce() ? AlwaysAllowedBytes : Math.Max(AlwaysAllowedBytes, _warmBytes + LeakedBytesMax);

    /// <summary>Whether another run may follow. Collecting garbage is much cheaper than compiling all code in a new process.</summary>
    public bool TryMakeRoom()
    {
        bool isWarmingUp = ++_runs <= WarmUpRuns;
        bool isLarge = Measure() >= (isWarmingUp ? AlwaysAllowedBytes : BytesMax);
        if (isLarge)
        {
            Collect();
        }

        if (isWarmingUp)
        {
            _warmBytes = Math.Max(_warmBytes, Measure());
        }

        return !isLarge || Measure() < BytesMax - FreeBytesMin;
    }

    private static void CollectGarbage()
    {
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        FinalizerQueue.Drain();

        // Only glibc has this function, and keeps freed pages without it.
        if (NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), "malloc_trim", out nint trim))
        {
            _ = ((delegate* unmanaged<nuint, int>)trim)(0);
        }
    }
}
