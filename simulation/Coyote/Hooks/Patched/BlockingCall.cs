namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>
/// What a patched method of .NET asks a schedule, besides the calls that the simulator intercepts too. The patcher compiles this file,
/// and lists the methods (simulation/InterceptionPatcher/ScheduleMethods.cs).
/// </summary>
internal enum BlockingCall
{
    // The values follow those of InterceptedCall.
    EnterMonitor = 100,
    TryEnterMonitor,
    EnterLock,
    EnterHeldLock,
    WaitForPulse,
    Pulse,
    PulseAll,
    WaitOne,
    WaitMultiple,
    Signal,
    SignalAndWait,
    Join,
    Yield,
    Spin,
    Interrupt,
    RegisterWait,
    GetProcessorCount,
    IsPoolThread,
    NotifyBlocked,
    InitializeClass,
}
