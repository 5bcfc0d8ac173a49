using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>The identifier, the signals and the terminal of a process.</summary>
internal static unsafe class ProcessHandlers
{
    /// <summary>The base for process ids, plausible for a recently booted machine.</summary>
    private const int FirstProcess = 1000;

    public static int GetPid(ref bool real)
    {
        real = Caller.Process is null;
        return real ? 0 : FirstProcess + Caller.Process!.Processor;
    }

    // Trace.Write and Debug.Write end here. As in a container, no daemon receives their text.
    public static void SysLog(int priority, byte* format, byte* text, ref bool real) => real = Caller.Process is null;

    // Signals come from the simulator, which calls the handlers that the process has registered with the framework.
    public static int InitializeTerminalAndSignalHandling(ref bool real)
    {
        real = Caller.Process is null;
        return 1;
    }

    public static void SetPosixSignalHandler(void* handler, ref bool real) => real = Caller.Process is null;

    public static int EnablePosixSignalHandling(int signal, ref bool real)
    {
        real = Caller.Process is null;
        return 1;
    }

    public static void DisablePosixSignalHandling(int signal, ref bool real) => real = Caller.Process is null;

    /// <summary>The console is never a terminal, so output does not depend on where the simulator prints it.</summary>
    public static int IsATty(nint descriptor, ref bool real)
    {
        real = Caller.Process is null;
        return 0;
    }

    /// <summary>Programs call this to query the descriptor flags of the console.</summary>
    public static int FcntlGetFD(nint descriptor, ref bool real)
    {
        real = Caller.Process?.Descriptors.File(descriptor) is null && Caller.Process?.Descriptors.Console(descriptor) is null;
        return 0;
    }
}
