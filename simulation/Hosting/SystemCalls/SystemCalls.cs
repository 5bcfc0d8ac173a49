using System.Diagnostics;
using System.Runtime.InteropServices;
using SimGraph.Hosting.Processes;
using SimGraph.Hosting.Threads;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting;

/// <summary>
/// The answers to system calls. Each public method answers the P/Invokes whose entry point ends with <c>Native_</c> and its name, with the
/// same arguments; it sets <c>real</c> to let the operating system answer.
/// </summary>
internal static unsafe partial class SystemCalls
{
    // Kept here: compiling a method may change the real one before the framework asks for it.
    [ThreadStatic]
    private static int t_error;

    // Set while a handler itself reads the real file system through the framework.
    [ThreadStatic]
    private static bool t_readsRealFiles;

    private static ThreadControl? s_threads;

    /// <summary>Who asks; null for the simulator itself and threads of the runtime.</summary>
    private static HostedProcess? Caller => ThreadControl.Self is null || t_readsRealFiles ? null : s_threads?.Current;

    internal static void Begin(ThreadControl threads) => s_threads = threads;

    /// <summary>Lets the simulator use the real system on the thread of a program.</summary>
    internal static T Unsimulated<T>(Func<T> action)
    {
        (bool before, int error) = (t_readsRealFiles, t_error);
        (t_readsRealFiles, t_error) = (true, 0);
        try
        {
            return action();
        }
        finally
        {
            (t_readsRealFiles, t_error) = (before, error);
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

    /// <summary>A call without an answer here ends the run, unless the user allows it: it would reach the real system unnoticed.</summary>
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

    /// <summary>File calls answer -1, and are asked for the error.</summary>
    private static int Fail(int error)
    {
        t_error = error;
        return -1;
    }

    /// <summary>Socket calls answer with the framework's own number of an error.</summary>
    [LibraryImport("libSystem.Native", EntryPoint = "SystemNative_ConvertErrorPlatformToPal")]
    private static partial int Pal(int error);
}
