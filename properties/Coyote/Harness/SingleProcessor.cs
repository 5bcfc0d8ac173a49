using System.Diagnostics;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Suites;

namespace SimGraph.Coyote.Tests.Harness;

/// <summary>
/// Pins the threads of this process to one processor. Coyote runs one thread at a time, and a thread woken on another processor must wait
/// to be scheduled there, which dominates the run time on a busy machine.
/// </summary>
internal static class SingleProcessor
{
    [ModuleInitializer]
    internal static void Apply()
    {
        if (!OperatingSystem.IsLinux())
        {
            return;
        }

        using var process = Process.GetCurrentProcess();
        nint mask = process.ProcessorAffinity;
        int[] allowed = [.. Enumerable.Range(0, nint.Size * 8).Where(one => (mask & ((nint)1 << one)) != 0)];
        int processor = SuiteExploration.Current is { } session && allowed.Length > 0 ? allowed[session.Processor % allowed.Length]
            : Thread.GetCurrentProcessorId();
        if (processor < nint.Size * 8)
        {
            process.ProcessorAffinity = (nint)1 << processor;
        }
    }
}
