using static SimGraph.Coyote.Hooks.Patched.BlockingCall;
using static SimGraph.Simulation.Kernel.Interception.InterceptedCall;

namespace SimGraph.InterceptionPatcher;

/// <summary>The methods of .NET that first ask the Coyote schedule of their thread.</summary>
internal static class ScheduleMethods
{
    private const string Threading = "System.Threading";
    private const string Monitor = $"{Threading}.Monitor";
    private const string Handle = $"{Threading}.WaitHandle";
    private const string Thread = $"{Threading}.Thread";

    public static readonly HookedMethod[] All =
    [
        .. HookedMethod.All.Where(static method => method.Call
            is QueueWork or ChangeTimer or DeleteTimer or HoldTimer or GetUtcNow or GetTimestamp or GetTickCount or GetTickCount64
            or NewGuid or NextNumber or FillNumbers or FillSecret or GetVariable or StartThread or Sleep or CreateHandle
            or OpenFile or ExitProcess or FailFast),

        // Every other lock, event and blocking collection of .NET ends in these methods.
        new(EnterMonitor, Monitor, "Enter", [0]),
        new(TryEnterMonitor, Monitor, "TryEnter", [0], "Object"),
        new(TryEnterMonitor, Monitor, "TryEnter", [0], "Object", "Boolean&"),
        new(TryEnterMonitor, Monitor, "TryEnter", [0, 1], "Object", "Int32"),
        new(TryEnterMonitor, Monitor, "TryEnter", [0, 1], "Object", "Int32", "Boolean&"),
        new(EnterLock, $"{Threading}.Lock", "TryEnter_Inlined", [0, 1]),
        new(EnterHeldLock, $"{Threading}.Lock", "TryEnterSlow", [0, 1, 2]),
        new(WaitForPulse, Monitor, "Wait", [0, 1], "Object", "Int32"),
        new(Pulse, Monitor, "Pulse", [0], "Object"),
        new(PulseAll, Monitor, "PulseAll", [0], "Object"),
        new(WaitOne, Handle, "WaitOneNoCheck", [0, 1]),
        new(WaitMultiple, Handle, "WaitMultiple", [0, 1, 2], "WaitHandle[]", "Boolean", "Int32"),
        new(SignalAndWait, Handle, "SignalAndWait", [0, 1, 2], "WaitHandle", "WaitHandle", "Int32"),
        new(Signal, $"{Threading}.EventWaitHandle", "Set", [0]),
        new(Signal, $"{Threading}.Semaphore", "ReleaseCore", [0, 1]),
        new(Signal, $"{Threading}.Mutex", "ReleaseMutex", [0]),
        new(Join, Thread, "Join", [0, 1], "Int32"),
        new(Yield, Thread, "Yield", []),
        new(Spin, $"{Threading}.SpinWait", "SpinOnceCore", [1]),
        new(Interrupt, Thread, "Interrupt", []),
        new(RegisterWait, $"{Threading}.RegisteredWaitHandle", ".ctor", []),
        new(GetProcessorCount, "System.Environment", "get_ProcessorCount", []),
        new(IsPoolThread, Thread, "get_IsThreadPoolThread", [0]),
        new(NotifyBlocked, $"{Threading}.ThreadPool", "NotifyThreadBlocked", []),
        new(InitializeClass, "System.Runtime.CompilerServices.InitHelpers", "InitClassSlow", [0]),
    ];
}
