using System.Runtime.InteropServices;

namespace SimGraph.Hosting.Guest.Runtime.Reuse;

/// <summary>Ended programs leak native memory and pinned buffers, so a warm process is replaced once it is too large.</summary>
internal static unsafe class WarmMemory
{
    private const long BytesMax = 1L << 30;

    // A process that stays near the limit would be collected after each run.
    private const long CollectedBytesMax = BytesMax - (128 << 20);

    /// <summary>Whether another run may follow. Collecting garbage is much cheaper than compiling all code in a new process.</summary>
    public static bool TryMakeRoom()
    {
        if (Environment.WorkingSet < BytesMax)
        {
            return true;
        }

        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        FinalizerQueue.Drain();

        // Only glibc has this function, and keeps freed pages without it.
        if (NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), "malloc_trim", out nint trim))
        {
            _ = ((delegate* unmanaged<nuint, int>)trim)(0);
        }

        return Environment.WorkingSet < CollectedBytesMax;
    }
}
