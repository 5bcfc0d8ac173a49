using System.Runtime.InteropServices;

namespace SimGraph.Hosting.Model.Programs;

/// <summary>The cultures and time zones of this machine, which a small container lacks.</summary>
internal static class RegionalData
{
    // The versions for which the runtime looks.
    private const int IcuMin = 60, IcuVersions = 31;

    /// <summary>Without ICU, the runtime ends any program whose globalization is not invariant.</summary>
    public static bool HasIcu { get; } = !OperatingSystem.IsLinux() || Enumerable.Range(IcuMin, IcuVersions).Any(CanLoadIcu);

    public static bool HasTimeZones => !OperatingSystem.IsLinux()
        || Directory.Exists(Path.Join(Environment.GetEnvironmentVariable("TZDIR") ?? "/usr/share/zoneinfo", "Europe"));

    private static bool CanLoadIcu(int version) => NativeLibrary.TryLoad(FormattableString.Invariant($"libicui18n.so.{version}"), out _);
}
