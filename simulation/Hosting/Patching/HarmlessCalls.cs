using System.Collections.Frozen;

namespace SimGraph.Hosting.Patching;

/// <summary>
/// The calls <c>SystemNative_…</c> that stay within the process, or read what does not change during a run. They are real where they have
/// no handler.
/// </summary>
internal static class HarmlessCalls
{
    private static readonly FrozenSet<string> Names = FrozenSet.ToFrozenSet(
    [
        // Memory.
        "AlignedAlloc", "AlignedFree", "AlignedRealloc", "Calloc", "Free", "Malloc", "Realloc", "MAdvise",

        // Errors and texts.
        "ConvertErrorPalToPlatform", "ConvertErrorPlatformToPal", "GetErrNo", "SetErrNo", "StrErrorR", "SNPrintF_1I", "SNPrintF_1S",

        // The environment and the system.
        "GetDefaultSearchOrderPseudoHandle", "GetEGid", "GetEUid", "GetOSArchitecture", "GetProcessPath", "GetUnixRelease",
        "GetUnixVersion", "SysConf", "GetGroupList", "GetGroups", "GetPriority", "GetPwNamR", "GetPwUidR",
        "GetRLimit", "ReadLink", "RealPath",

        // The runtime's own threads and messages.
        "GetCpuUtilization", "Log", "LogError", "LowLevelMonitor_Acquire", "LowLevelMonitor_Create", "LowLevelMonitor_Destroy",
        "LowLevelMonitor_Release", "LowLevelMonitor_Signal_Release", "LowLevelMonitor_TimedWait", "LowLevelMonitor_Wait",
        "SchedGetAffinity", "SchedGetCpu", "TryGetUInt32OSThreadId",

        // Numbers and structures: addresses of sockets, buffers, what the platform supports.
        "CanGetHiddenFlag", "CreateSocketEventBuffer", "FcntlCanGetSetPipeSz", "FreeSocketEventBuffer", "GetAddressFamily",
        "GetControlMessageBufferSize", "GetDomainSocketSizes", "GetIPv4Address", "GetIPv6Address", "GetMaximumAddressSize",
        "GetPlatformSignalNumber", "GetPort",
        "GetSocketAddressSizes", "LChflagsCanSetHiddenFlag", "MapTcpState", "PlatformSupportsDualModeIPv4PacketInfo", "SetAddressFamily",
        "SetIPv4Address", "SetIPv6Address", "SetPort", "TryGetIPPacketInformation",
    ]);

    public static bool Contains(string name) => Names.Contains(name);
}
