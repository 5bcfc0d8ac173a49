using System.Reflection;
using SimGraph.Tests.Conformance;
using SimGraph.Tests.Runtime;
using Xunit;

namespace SimGraph.Tests;

public sealed class LinuxOnlyTests
{
    [Theory]
    [InlineData(typeof(FileSystemDiskTests), nameof(FileSystemDiskTests.A_full_device_is_reported_as_full), "/dev/full")]
    [InlineData(typeof(RealDiskConformance), nameof(DiskConformance.An_open_file_survives_being_replaced), "Windows")]
    [InlineData(typeof(RealDiskConformance), nameof(DiskConformance.An_open_file_survives_its_rename), null)]
    [InlineData(typeof(SimulatedDiskConformance), nameof(DiskConformance.An_open_file_survives_being_replaced), null)]
    public void Only_marked_tests_are_skipped_and_never_on_Linux(Type testClass, string name, string? reason)
    {
        MethodInfo test = testClass.GetMethod(name)!;
        Assert.Null(LinuxOnlyAttribute.SkipReasonOf(testClass, test, isLinux: true));
        Assert.Matches(
            reason is null ? "^runs$" : $"^needs Linux: .*{reason}", LinuxOnlyAttribute.SkipReasonOf(testClass, test, false) ?? "runs");
    }
}
