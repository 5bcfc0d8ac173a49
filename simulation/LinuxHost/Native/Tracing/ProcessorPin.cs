using System.Runtime.InteropServices;

namespace SimGraph.Hosting.Native.Tracing;

/// <summary>
/// Pins a thread, and the threads and processes that it starts meanwhile, to its current processor. Only one of them runs at a time, and
/// switching to a thread on another processor costs much more. If the kernel refuses, the run is merely slower.
/// </summary>
internal sealed partial class ProcessorPin : IDisposable
{
    // The size of cpu_set_t.
    private const int MaskBytes = 128;

    private readonly byte[] _allowed = new byte[MaskBytes];
    private readonly bool _isPinned;

    public ProcessorPin()
    {
        if (GetProcessor() is >= 0 and < MaskBytes * 8 and int processor && GetAffinity(0, MaskBytes, _allowed) == 0)
        {
            byte[] one = new byte[MaskBytes];
            one[processor / 8] = (byte)(1 << (processor % 8));
            _isPinned = SetAffinity(0, MaskBytes, one) == 0;
        }
    }

    public void Dispose()
    {
        if (_isPinned)
        {
            _ = SetAffinity(0, MaskBytes, _allowed);
        }
    }

    [LibraryImport("libc", EntryPoint = "sched_getcpu")]
    private static partial int GetProcessor();

    [LibraryImport("libc", EntryPoint = "sched_getaffinity")]
    private static partial int GetAffinity(int thread, nint bytes, Span<byte> mask);

    [LibraryImport("libc", EntryPoint = "sched_setaffinity")]
    private static partial int SetAffinity(int thread, nint bytes, ReadOnlySpan<byte> mask);
}
