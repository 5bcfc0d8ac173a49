using System.Diagnostics;
using System.Runtime.InteropServices;
using SimGraph.Hosting.Threads;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting;

/// <summary>
/// The system call handlers. Each public method handles the P/Invokes whose entry point ends with <c>Native_</c> plus the method's name,
/// and takes the same arguments. It sets <c>real</c> to pass the call to the operating system.
/// </summary>
internal static unsafe partial class SystemCalls
{
    public static int GetErrNo(ref bool real)
    {
        int error = Caller.Error;
        Caller.Error = 0;
        real = error == 0;
        return error;
    }

    public static void SetErrNo(int error, ref bool real)
    {
        Caller.Error = 0;
        real = true;
    }

    /// <summary>
    /// Ends the run on a call that has no handler, unless the user allows it. Otherwise it would reach the real system unnoticed.
    /// </summary>
    internal static void Refuse(string entryPoint)
    {
        // Calls of programs are LIBRARY!FUNCTION; those of the framework have no library.
        if (Caller.Process is { AllowedCalls: var allowed } && entryPoint.Split('!')[0] is var library
            && !allowed.Contains(entryPoint) && !allowed.Contains(library))
        {
            EndAsUnsupported(entryPoint, $" (`--allow {library}` passes it to the real system, at your own risk)");
        }
    }

    private static void EndAsUnsupported(string call, string hint = "")
    {
        if (Caller.Process is { } process)
        {
            process.Machine.World.Fail(
                ViolationClass.Harness,
                "hosted.unsupported-call",
                $"{process.Machine.Name} makes the system call {call}, which is not simulated{hint}:{Environment.NewLine}"
                    + StackText.OfProgram(new StackTrace(fNeedFileInfo: true)));
            Caller.Threads.Wait(static () => false, Timeout.Infinite, "the run to end");
        }
    }

    /// <summary>File calls report failure by returning -1 and setting errno.</summary>
    private static int Fail(int error)
    {
        Caller.Error = error;
        return -1;
    }

    /// <summary>Converts an errno to the framework's own error code, which socket calls return.</summary>
    [LibraryImport("libSystem.Native", EntryPoint = "SystemNative_ConvertErrorPlatformToPal")]
    private static partial int Pal(int error);
}
