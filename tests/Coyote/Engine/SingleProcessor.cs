using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace SimGraph.Coyote.Tests.Engine;

/// <summary>
/// Keeps the threads of this process on one processor. Coyote runs one thread at a time, and a thread that is woken on another
/// processor waits there for its turn: on a busy machine, that takes most of the time.
/// </summary>
internal static class SingleProcessor
{
    [ModuleInitializer]
    internal static void Apply()
    {
        int processor = Thread.GetCurrentProcessorId();
        if (OperatingSystem.IsLinux() && processor < nint.Size * 8)
        {
            using var process = Process.GetCurrentProcess();
            process.ProcessorAffinity = (nint)1 << processor;
        }
    }
}
