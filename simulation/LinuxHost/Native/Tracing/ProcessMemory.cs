using SimGraph.Posix;

namespace SimGraph.Hosting.Native.Tracing;

/// <summary>Reads and writes the memory of a real process. A bad address only makes a method return false.</summary>
internal static unsafe class ProcessMemory
{
    private const int ReadCall = 310, WriteCall = 311;

#pragma warning disable CA1517 // The kernel writes to the bytes.
    public static bool TryRead(int process, long address, Span<byte> bytes) => TryCopy(ReadCall, process, address, bytes);
#pragma warning restore CA1517

    public static bool TryWrite(int process, long address, ReadOnlySpan<byte> bytes) => TryCopy(WriteCall, process, address, bytes);

    private static bool TryCopy(int call, int process, long address, ReadOnlySpan<byte> bytes)
    {
        fixed (byte* first = bytes)
        {
            long* parts = stackalloc long[] { (long)first, bytes.Length, address, bytes.Length };
            long copied = RealKernel.Call(call, process, (long)parts, 1, (long)(parts + 2), 1);

            // Docker 20.10 refuses these calls. The file is slower, and ignores the protection of pages.
            if (copied is -ErrorNumber.NotPermitted or -ErrorNumber.NotImplemented)
            {
                const int ReadWriteAndClosesOnExec = 0x8_0002;
                long file = RealKernel.Call(CallNames.NumberOf("open"), $"/proc/{process}/mem", ReadWriteAndClosesOnExec);
                RealKernel.Require(file, "opening the memory of a traced process");
                copied = RealKernel.Call(call == ReadCall ? "pread64" : "pwrite64", file, (long)first, bytes.Length, address);
                _ = RealKernel.Call(RealKernel.Close, file);
            }

            return copied == bytes.Length;
        }
    }
}
