using System.Diagnostics;
using System.Runtime.InteropServices;
using SimGraph.Hosting.Processes;
using SimGraph.Hosting.Reuse;
using SimGraph.Hosting.Threads;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting;

/// <summary>
/// The system call handlers. Each public method handles the P/Invokes whose entry point ends with <c>Native_</c> plus the method's name,
/// and takes the same arguments. It sets <c>real</c> to pass the call to the operating system.
/// </summary>
internal static unsafe partial class SystemCalls
{
    // The simulated errno. JIT compilation could overwrite the real errno before the framework reads it.
    [ThreadStatic]
    private static int t_error;

    // Set while a handler itself reads the real file system through the framework.
    [ThreadStatic]
    private static bool t_readsRealFiles;

    private static ThreadControl? s_threads;

    /// <summary>The calling process; null for the simulator itself and for runtime threads.</summary>
    internal static HostedProcess? Caller => ThreadControl.Self is null || t_readsRealFiles ? null : s_threads?.Current;

    internal static void Begin(ThreadControl threads) => s_threads = threads;

    /// <summary>Lets the simulator use the real system on the thread of a program.</summary>
    internal static T Unsimulated<T>(Func<T> action)
    {
        ProcessStatics? statics = Caller?.Statics;
        statics?.Exchange();
        (bool before, int error) = (t_readsRealFiles, t_error);
        (t_readsRealFiles, t_error) = (true, 0);
        int hashSeed = HashSeed.Exchange(0);
        try
        {
            return action();
        }
        finally
        {
            HashSeed.Exchange(hashSeed);
            (t_readsRealFiles, t_error) = (before, error);
            statics?.Exchange();
        }
    }

    public static int GetErrNo(ref bool real)
    {
        int error = t_error;
        t_error = 0;
        real = error == 0;
        return error;
    }

    public static void SetErrNo(int error, ref bool real)
    {
        t_error = 0;
        real = true;
    }

    /// <summary>
    /// Ends the run on a call that has no handler, unless the user allows it. Otherwise it would reach the real system unnoticed.
    /// </summary>
    internal static void Refuse(string entryPoint)
    {
        // Calls of programs are LIBRARY!FUNCTION; those of the framework have no library.
        if (Caller is { AllowedCalls: var allowed } && entryPoint.Split('!')[0] is var library
            && !allowed.Contains(entryPoint) && !allowed.Contains(library))
        {
            EndAsUnsupported(entryPoint, $" (`--allow {library}` passes it to the real system, at your own risk)");
        }
    }

    private static void EndAsUnsupported(string call, string hint = "")
    {
        if (Caller is { } process)
        {
            process.Machine.World.Fail(
                ViolationClass.Harness,
                "hosted.unsupported-call",
                $"{process.Machine.Name} makes the system call {call}, which is not simulated{hint}:{Environment.NewLine}"
                    + StackText.OfProgram(new StackTrace(fNeedFileInfo: true)));
            s_threads!.Wait(static () => false, Timeout.Infinite, "the run to end");
        }
    }

    /// <summary>File calls report failure by returning -1 and setting errno.</summary>
    private static int Fail(int error)
    {
        t_error = error;
        return -1;
    }

    /// <summary>Converts an errno to the framework's own error code, which socket calls return.</summary>
    [LibraryImport("libSystem.Native", EntryPoint = "SystemNative_ConvertErrorPlatformToPal")]
    private static partial int Pal(int error);
}
