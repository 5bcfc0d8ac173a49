using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Audit;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Storage.Audit;

/// <summary>Another program, such as a job that cleans up logs, takes the files of a log away.</summary>
public sealed class AuditRemovalTests
{
    private static readonly AuditOptions Options = new() { HasWitness = true };
    private static readonly CancellationToken None = CancellationToken.None;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void No_event_is_acknowledged_in_a_file_that_has_lost_its_name(bool isReplaced) => Run(async (platform, _, log) =>
    {
        await platform.Disk.RenameAsync(AuditSample.PathOf(1), "rotated", None);
        if (isReplaced)
        {
            await using IFile empty = await platform.Disk.OpenAsync(AuditSample.PathOf(1), FileOpenMode.CreateNew, None);
        }

        await Assert.ThrowsAsync<AuditException>(() => log.AppendAsync(AuditSample.Event(2), None));
        await platform.Clock.DelayAsync(TimeSpan.FromSeconds(5), None);
        Assert.Equal(3ul, (await log.AppendAsync(AuditSample.Event(3), None)).Sequence);
        Assert.Equal(1ul, (await log.VerifyAsync(None)).FirstBad?.Sequence);
        await log.StopAsync();
        Assert.False((await AuditLog.VerifyFolderAsync(platform.Disk, Options.Directory, None)).IsSound);

        await platform.Disk.RenameAsync("rotated", AuditSample.PathOf(1), None);
        Assert.True((await AuditLog.VerifyFolderAsync(platform.Disk, Options.Directory, None)).IsSound);
    });

    [Fact]
    public void No_event_is_acknowledged_in_a_file_that_was_emptied() => Run(async (platform, _, log) =>
    {
        await using IFile emptied = await platform.Disk.OpenAsync(AuditSample.PathOf(1), FileOpenMode.Existing, None);
        await emptied.SetLengthAsync(0, None);

        await Assert.ThrowsAsync<AuditException>(() => log.AppendAsync(AuditSample.Event(2), None));
        await platform.Clock.DelayAsync(TimeSpan.FromSeconds(5), None);
        Assert.Equal(3ul, (await log.AppendAsync(AuditSample.Event(3), None)).Sequence);
        Assert.Equal(1ul, (await log.VerifyAsync(None)).FirstBad?.Sequence);
        Assert.Equal(0, emptied.Length);
        await log.StopAsync();
    });

    [Fact]
    public void A_log_that_has_lost_all_its_files_is_not_taken_for_a_new_one() => Run(async (platform, scope, log) =>
    {
        await log.StopAsync();
        foreach (string name in await platform.Disk.ListAsync(Options.Directory, None))
        {
            await platform.Disk.DeleteAsync(DiskPath.Join(Options.Directory, name), None);
        }

        Assert.False((await AuditLog.VerifyFolderAsync(platform.Disk, Options.Directory, None)).IsSound);
        var refusal = await Assert.ThrowsAsync<AuditCorruptException>(() => AuditLog.OpenAsync(platform, scope, Options, None));
        Assert.Contains("delete 'audit.begun'", refusal.Message, StringComparison.Ordinal);

        await platform.Disk.DeleteAsync("audit.begun", None);
        Assert.Equal(0ul, (await AuditLog.OpenAsync(platform, scope, Options, None)).LastSequence);
    });

    private static void Run(Func<IPlatform, TaskScope, AuditLog, Task> test) => Assert.Null(Worlds.Run(
        seed: 1,
        async (world, _) => await world.AddMachine("m", new MachineOptions()).Boot(async (platform, stop) =>
        {
            await using var scope = new TaskScope(platform.Tasks, "test");
            AuditLog log = await AuditLog.OpenAsync(platform, scope, Options, stop);
            await log.AppendAsync(AuditSample.Event(1), stop);
            await test(platform, scope, log);
        }).Exited,
        static options => options with { ChancePoints = false }).Violation);
}
