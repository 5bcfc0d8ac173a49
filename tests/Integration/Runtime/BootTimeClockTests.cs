using System.Diagnostics;
using System.Globalization;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Time;
using Xunit;

namespace SimGraph.Tests.Runtime;

/// <summary>
/// The real clock counts the time in which the machine was suspended. A time namespace of Linux tells the two clocks of the kernel apart
/// without a suspension: in it, more time has passed since the boot
/// than the machine has run.
/// </summary>
public sealed class BootTimeClockTests
{
    private const string SuspendedSeconds = "1000000";
    private static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(5);

    [Fact]
    public void Monotonic_time_is_the_time_since_the_boot_with_all_suspensions()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "only Linux tells the time since its boot in a file");
        var clock = new BootTimeClock();
        TimeSpan before = SinceBoot();
        Assert.InRange(clock.Elapsed(), before - Tolerance, SinceBoot() + Tolerance);
    }

    [Fact]
    public async Task Monotonic_time_is_ahead_of_the_time_that_the_machine_has_run_where_it_was_suspended()
    {
        Assert.SkipUnless(
            OperatingSystem.IsLinux() && await RunSuspendedAsync("true") == 0, "this system lets nobody make a time namespace");
        string test = $"{typeof(BootTimeClockTests).FullName}.{nameof(Monotonic_time_is_the_time_since_the_boot_with_all_suspensions)}";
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
