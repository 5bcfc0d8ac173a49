// The machine that takes backups: whatever fails, it tries again; what a call has acknowledged must be there at every later boot. A folder
// whose backup cannot be continued is left as it is, and the next one begun.

using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Replication.Backup;
using SimGraph.Replication.Backup.Files;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Backup;

/// <summary>Takes backups over and over.</summary>
internal sealed class BackupKeeper(World world, Machine machine, BackupPlan plan, ClientOptions client, CommitChecker commits)
{
    // No new backup is begun without need beyond this many: each is restored several times, which makes a run slow.
    private const int FoldersByChoiceMax = 4;
    private static readonly TimeSpan LastPause = TimeSpan.FromSeconds(1);

    private readonly List<ulong> _acknowledged = [0];

    public Machine Machine => machine;

    /// <summary>Folders that were begun.</summary>
    public IReadOnlyList<string> Folders => [.. Enumerable.Range(1, _acknowledged.Count).Select(number => $"backup-{number}")];

    /// <summary>Up to where the newest backup is known to go.</summary>
    public ulong End => _acknowledged[^1];

    /// <summary>From now on a call either ends or fails: nothing is followed any more.</summary>
    public bool IsEnding { get; set; }

    /// <summary>A new backup begins then, so that the request for a state has to wait.</summary>
    public required Func<bool> MemberDiskHangs { get; init; }

    /// <summary>Why <see cref="TakeFromEachAsync"/> failed last.</summary>
    public string LastRefusal { get; private set; } = "nothing";

    public void Boot() => machine.Boot(RunAsync);

    /// <summary>Rewrites the manifest of a backup as older programs wrote it.</summary>
    public static async Task RemoveUidAsync(IPlatform platform, string folder, CancellationToken cancellationToken)
    {
        var files = new BackupFolder(platform.Disk, folder);
        await files.PublishAsync(await files.LoadAsync(cancellationToken) with { ClusterUid = 0 }, cancellationToken);
    }

    /// <summary>Looks at a folder: a backup in it must be whole and go as far as was acknowledged.</summary>
    public async Task CheckAsync(IPlatform platform, int folder, CancellationToken cancellationToken)
    {
        try
        {
            BackupSummary found = await BackupVerification.VerifyAsync(platform.Disk, Folders[folder], cancellationToken);
            world.Count("backup.verified");
            if (found.End.Index < _acknowledged[folder] || found.End.Index > commits.Newest)
            {
                Fail("backup.wrong-end", $"{Folders[folder]} ends at {found.End}; it was acknowledged up to {_acknowledged[folder]}, and "
                    + $"{commits.Newest} is committed");
            }
        }
        catch (BackupCorruptException exception)
        {
            Fail("backup.damaged", exception.Message);
        }
        catch (BackupException exception)
        {
            if (_acknowledged[folder] > 0)
            {
                Fail("backup.lost", $"{Folders[folder]} was acknowledged up to {_acknowledged[folder]}: {exception.Message}");
            }
        }
    }

    /// <summary>Whatever broke off before, each member serves a new backup in the end.</summary>
    public async Task TakeFromEachAsync(IPlatform platform, CancellationToken stop)
    {
        foreach (NetworkAddress member in client.Addresses)
        {
            var taker = new BackupTaker(platform, OptionsFor($"last-{member.Host}") with { Addresses = [member] });
            while (!await TryTakeAsync(taker, stop))
            {
                await platform.Clock.DelayAsync(LastPause, stop);
            }
        }
    }

    private async Task<bool> TryTakeAsync(BackupTaker taker, CancellationToken stop)
    {
        try
        {
            await taker.TakeAsync(stop);
            return true;
        }
        catch (BackupException exception)
        {
            LastRefusal = exception.Message;
            return false;
        }
    }

    private async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        Random random = platform.Random.Get("backup.workload");
        while (!stop.IsCancellationRequested)
        {
            try
            {
                await platform.Clock.DelayAsync(plan.PauseMax * random.NextDouble(), stop);
                await CheckAsync(platform, _acknowledged.Count - 1, stop);
                if (End > 0 && !IsEnding && _acknowledged.Count < FoldersByChoiceMax && MemberDiskHangs())
                {
                    _acknowledged.Add(0);
                }

                await WorkAsync(platform, random, stop);
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                return;
            }
            catch (BackupGapException)
            {
                world.Count("backup.gaps");
                _acknowledged.Add(0);
            }
            catch (BackupCorruptException exception)
            {
                Fail("backup.damaged", exception.Message);
                return;
            }
            catch (BackupException)
            {
                world.Count("backup.not-served");
            }
            catch (DiskException)
            {
                world.Count("backup.disk-failures");
            }
        }
    }

    private async Task WorkAsync(IPlatform platform, Random random, CancellationToken stop)
    {
        string folder = Folders[^1];
        var taker = new BackupTaker(
            platform, OptionsFor(folder) with { FollowInterval = plan.PauseMax * (0.05 + (0.5 * random.NextDouble())) });
        if (!await platform.Disk.ExistsAsync($"{folder}/backup.manifest", stop))
        {
            BackupSummary taken = await taker.TakeAsync(stop);
            world.Count("backup.taken");
            Acknowledge(taken);
            return;
        }

        if (random.Next(100) < plan.OldManifestPercent)
        {
            await RemoveUidAsync(platform, folder, stop);
        }

        if (IsEnding || random.Next(100) >= plan.FollowPercent)
        {
            BackupSummary continued = await taker.ContinueAsync(stop);
            world.Count("backup.continued");
            Acknowledge(continued);
        }
        else
        {
            using var deadline = Deadline.After(platform.Clock, plan.PauseMax * (1 + random.NextDouble()), stop);
            try
            {
                await taker.FollowAsync(deadline.Token);
            }
            catch (OperationCanceledException) when (deadline.Expired)
            {
                world.Count("backup.followed");
            }
        }
    }

    private BackupOptions OptionsFor(string folder) => new()
    {
        Addresses = client.Addresses,
        ClusterId = client.ClusterId,
        Folder = folder,
        RequestLimit = TimeSpan.FromSeconds(2),
        AttemptsMax = 5,
        FileBytesMax = plan.FileBytesMax,
        BufferBytes = plan.BufferBytes,
    };

    private void Acknowledge(BackupSummary backup) => _acknowledged[^1] = Math.Max(_acknowledged[^1], backup.End.Index);

    private void Fail(string check, string what) => world.Fail(ViolationClass.Safety, check, what);
}
