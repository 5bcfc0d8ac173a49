using SimGraph.Replication.Backup;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Tests.Http;
using Xunit;

namespace SimGraph.Tests.Replication.Backup;

/// <summary>Two of three members are lost, and the last one restarts. It no longer knows how far its log is committed.</summary>
public sealed class SurvivorTests
{
    private const int Writes = 25;
    private static readonly CancellationToken None = CancellationToken.None;

    [Theory]
    [InlineData(1_000)]
    [InlineData(20)]
    public void A_new_backup_restores_to_the_state_before_the_restart(int flushEntries) => HttpLab.Run(
        3,
        async lab =>
        {
            await WriteAsync(lab, Writes);
            BackupSummary before = await new BackupTaker(lab.Outside, Options("before")).TakeAsync(None);
            await LeaveOneAsync(lab);
            Assert.InRange(lab.Nodes[2].Status.AppliedIndex, 0ul, before.End.Index - 1);

            BackupSummary after = await new BackupTaker(lab.Outside, Options("after")).TakeAsync(None);

            Assert.Equal(before.End, after.End);
            Assert.Equal(await RestoreAsync(lab, "before"), await RestoreAsync(lab, "after"));
        },
        configureNode: options => options with { FlushEntries = flushEntries });

    [Fact]
    public void A_continued_backup_gets_the_rest_of_the_log() => HttpLab.Run(
        3,
        async lab =>
        {
            await WriteAsync(lab, 1);
            var taker = new BackupTaker(lab.Outside, Options("backup"));
            await taker.TakeAsync(None);
            await WriteAsync(lab, Writes);
            await LeaveOneAsync(lab);
            ReplicaStatus status = lab.Nodes[2].Status;
            Assert.InRange(status.AppliedIndex, 1ul, status.Last.Index - 1);

            Assert.Equal(status.Last, (await taker.ContinueAsync(None)).End);
            await BackupVerification.VerifyRestoreAsync(lab.Outside, lab.Outside.Disk, "backup", new StateMachineOptions(), None);
        },
        configureNode: static options => options with { FlushEntries = 20 });

    [Fact]
    public void The_survivor_does_not_speak_of_a_new_cluster() => HttpLab.Run(3, async lab =>
    {
        await WriteAsync(lab, 1);
        await LeaveOneAsync(lab);
        Assert.Equal(
            "{\"healthy\":false,\"reasons\":[\"the node knows no leader\"]}\n", (await lab.AskAsync(3, "GET", "/health/ready")).Text);
    });

    private static BackupOptions Options(string folder) => new()
    {
        Addresses = HttpLab.Options(3).Cluster!.Addresses,
        ClusterId = HttpLab.Options(3).Cluster!.ClusterId,
        Folder = folder,
        AllowsStale = true,
        SavesWholeLog = true,
    };

    private static async Task WriteAsync(HttpLab lab, int count)
    {
        for (int written = 0; written < count; written++)
        {
            await lab.CreateAsync(1, 1, "item");
        }

        await lab.DelayAsync(TimeSpan.FromSeconds(3));
    }

    private static async Task LeaveOneAsync(HttpLab lab)
    {
        Array.ForEach(lab.Machines, static machine => machine.Crash());
        await lab.RestartAsync(3);
        await lab.DelayAsync(TimeSpan.FromSeconds(10));
    }

    private static async Task<UInt128> RestoreAsync(HttpLab lab, string backup)
    {
        var options = new RestoreOptions
        {
            ClusterId = "restored",
            Members = new FixedCluster(1, 1).Member("n1").Members,
            Folder = $"{backup}-restored",
        };
        return (await BackupRestore.RestoreAsync(lab.Outside, lab.Outside.Disk, backup, options, None)).Digest;
    }
}
