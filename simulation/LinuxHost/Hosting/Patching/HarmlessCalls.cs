// GetProcessPath is among these calls, so Environment.ProcessPath is the dotnet of the private runtime.

using System.Collections.Frozen;

namespace SimGraph.Hosting.Patching;

/// <summary>
/// The <c>SystemNative_…</c> calls that stay within the process, or read only values that are constant during a run. Unless they have a
/// handler, they reach the real system.
/// </summary>
internal static class HarmlessCalls
{
    private static readonly FrozenSet<string> Names = FrozenSet.ToFrozenSet(
    [
        // Memory.
        "AlignedAlloc", "AlignedFree", "AlignedRealloc", "Calloc", "Free", "Malloc", "Realloc", "MAdvise",

        // Error codes and strings.
        "ConvertErrorPalToPlatform", "ConvertErrorPlatformToPal", "GetErrNo", "SetErrNo", "StrErrorR", "SNPrintF_1I", "SNPrintF_1S",

        // The environment and the system.
        "GetDefaultSearchOrderPseudoHandle", "GetOSArchitecture", "GetProcessPath", "GetUnixRelease",
        "GetUnixVersion", "SysConf", "GetGroupList", "GetGroups", "GetPriority", "GetPwNamR", "GetRLimit", "RealPath", "GetSid",

        // Native libraries.
        "FreeLibrary", "GetLoadLibraryError", "GetProcAddress", "LoadLibrary",

        // The runtime's own threads and messages.
        "GetCpuUtilization", "Log", "LogError", "LowLevelMonitor_Acquire", "LowLevelMonitor_Create", "LowLevelMonitor_Destroy",
        "LowLevelMonitor_Release", "LowLevelMonitor_Signal_Release", "LowLevelMonitor_TimedWait", "LowLevelMonitor_Wait",
        "LowLevelFutex_WaitOnAddress", "LowLevelFutex_WaitOnAddressTimeout", "LowLevelFutex_WakeByAddressSingle",
        "SchedGetAffinity", "SchedGetCpu",

        // The console calls this after an unhandled exception. The process of a run has no terminal to restore.
        "UninitializeTerminal",

        // Constants and structures: socket addresses, buffers and platform capabilities.
        "CanGetHiddenFlag", "CreateSocketEventBuffer", "FcntlCanGetSetPipeSz", "FreeSocketEventBuffer", "GetAddressFamily",
        "GetControlMessageBufferSize", "GetDomainSocketSizes", "GetIPv4Address", "GetIPv6Address", "GetMaximumAddressSize",
        "GetPlatformSignalNumber", "GetPlatformSIGSTOP", "GetPort", "IsAtomicNonInheritablePipeCreationSupported",
        "LowLevelCrossProcessMutex_Size",
        "GetSocketAddressSizes", "LChflagsCanSetHiddenFlag", "MapTcpState", "PlatformSupportsDualModeIPv4PacketInfo", "SetAddressFamily",
        "SetIPv4Address", "SetIPv6Address", "SetPort", "TryGetIPPacketInformation",
    ]);

    public static bool Contains(string name) => Names.Contains(name);
}
