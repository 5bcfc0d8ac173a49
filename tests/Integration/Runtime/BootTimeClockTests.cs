using System.Diagnostics;
using System.Globalization;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Time;
using Xunit;

namespace SimGraph.Tests.Runtime;

/// <summary>
/// The production clock includes the time that the machine was suspended. A Linux time namespace simulates a suspension by moving the
/// kernel's boot-time clock ahead of its monotonic clock.
/// </summary>
[LinuxOnly("the tests use /proc/uptime and time namespaces")]
public sealed class BootTimeClockTests
{
    private const string SuspendedSeconds = "1000000";
    private static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(5);

    [Fact]
    public void Monotonic_time_is_the_time_since_boot_including_suspensions()
    {
        var clock = new BootTimeClock();
        TimeSpan before = SinceBoot();
        Assert.InRange(clock.Elapsed(), before - Tolerance, SinceBoot() + Tolerance);
    }

    [Fact]
    public async Task Monotonic_time_includes_a_simulated_suspension()
    {
        Prerequisite.Require(await RunSuspendedAsync("true") == 0, "this system does not allow time namespaces");
        string test = $"{typeof(BootTimeClockTests).FullName}.{nameof(Monotonic_time_is_the_time_since_boot_including_suspensions)}";
        ProcessStartInfo run = TestProcess.Dotnet(typeof(BootTimeClockTests).Assembly.Location, "-method", test);
        Assert.Equal(0, await RunSuspendedAsync([run.FileName, .. run.ArgumentList]));
    }

    private static async Task<int> RunSuspendedAsync(params string[] command)
    {
        string[] arguments = ["--user", "--map-root-user", "--time", "--boottime", SuspendedSeconds, "--fork", .. command];
        return (await TestProcess.RunAsync(new ProcessStartInfo("unshare", arguments))).ExitCode;
    }

    private static TimeSpan SinceBoot() =>
        TimeSpan.FromSeconds(
            double.Parse(File.ReadAllText("/proc/uptime").Split(' ')[0], NumberStyles.Float, CultureInfo.InvariantCulture));
}
