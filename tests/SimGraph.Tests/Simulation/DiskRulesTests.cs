using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

/// <summary>Each test runs a program that breaks a rule, and similar ones that keep it.</summary>
public sealed class DiskRulesTests
{
    [Theory]
    [InlineData("open", "stop.token-lost")]
    [InlineData("write", "stop.token-lost")]
    [InlineData("flush", "stop.token-lost")]
    [InlineData("folder", "stop.token-lost")]
    [InlineData("none", null)]
    public void A_change_needs_a_token(string withoutToken, string? expected) => Assert.Equal(expected, ViolationOf(async (platform, _) =>
    {
        CancellationToken TokenOf(string call) => call == withoutToken ? CancellationToken.None : Uninterrupted.Token;
        await using IFile file = await platform.Disk.OpenAsync("a", FileOpenMode.CreateNew, TokenOf("open"));
        await file.WriteAsync(0, new byte[1], TokenOf("write"));
        await file.FlushAsync(TokenOf("flush"));
        await platform.Disk.FlushDirectoryAsync(string.Empty, TokenOf("folder"));
    }));

    [Theory]
    [InlineData(LogLevel.Debug, true, "disk.error-ignored")]
    [InlineData(LogLevel.Warning, false, "disk.error-ignored")]
    [InlineData(LogLevel.Warning, true, null)]
    public void An_error_needs_a_warning_that_names_it(LogLevel level, bool namesIt, string? expected) => Assert.Equal(
        expected, ViolationOf(async (platform, stop) =>
        {
            DiskException error = await Assert.ThrowsAsync<DiskException>(() => platform.Disk.CreateDirectoryAsync("a", stop).AsTask());
            platform.Logging.CreateLogger("test").Log(level, default, "trouble", namesIt ? error : null, static (text, _) => text);
        }, fails: true));

    [Fact]
    public void A_failed_deletion_needs_no_report() => Assert.Null(ViolationOf(
        static (platform, stop) => Assert.ThrowsAsync<DiskException>(() => platform.Disk.DeleteAsync("a", stop).AsTask()), fails: true));

    [Theory]
    [InlineData(false, "disk.renamed-before-flush")]
    [InlineData(true, null)]
    public void A_rename_follows_a_flush_of_the_folder(bool flushes, string? expected) => Assert.Equal(
        expected, ViolationOf(async (platform, stop) =>
        {
            await (await platform.Disk.OpenAsync("data", FileOpenMode.CreateNew, stop)).DisposeAsync();
            if (flushes)
            {
                await platform.Disk.FlushDirectoryAsync(string.Empty, stop);
            }

            await (await platform.Disk.OpenAsync("list.new", FileOpenMode.CreateNew, stop)).DisposeAsync();
            await platform.Disk.RenameAsync("list.new", "list", stop);
        }));

    private static string? ViolationOf(Func<IPlatform, CancellationToken, Task> program, bool fails = false) =>
        Worlds.Run(1, async (world, _) =>
        {
            Machine machine = world.AddMachine("m", new MachineOptions { ReportsObligations = true });
            if (fails)
            {
                machine.Disk.FailNext(DiskFaultKind.MetadataError);
            }

            await machine.Boot(program).Exited;
        }).Violation?.Name;
}
