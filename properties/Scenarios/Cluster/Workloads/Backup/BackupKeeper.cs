// The machine that takes backups. It retries after any failure, and every acknowledged backup must be present at every later boot. If a
// backup cannot be continued, its folder is left as it is and a new one is started.

using SimGraph.Properties.Backup;
using SimGraph.Replication.Backup;
using SimGraph.Replication.Backup.Files;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Cluster.Workloads.Backup;

/// <summary>Takes backups repeatedly.</summary>
internal sealed class BackupKeeper(World world, Machine machine, BackupPlan plan, ClusterUnderTest cluster, Func<TimeSpan?> healedAt)
    : IMachineProgram
{
    // Beyond this many, a new backup is started only when necessary: each is restored several times, which slows the run.
    private const int FoldersByChoiceMax = 4;
    private static readonly TimeSpan LastPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PatientTimeout = TimeSpan.FromSeconds(2);

    private readonly List<ulong> _acknowledged = [0];

    public Machine Machine => machine;

    /// <summary>The folders of all backups started so far.</summary>
    public IReadOnlyList<string> Folders => [.. Enumerable.Range(1, _acknowledged.Count).Select(number => $"backup-{number}")];

    /// <summary>The acknowledged end index of the newest backup.</summary>
    public ulong End => _acknowledged[^1];

    /// <summary>The highest end that a verification has found. Following the log extends a backup, but acknowledges nothing.</summary>
    public ulong VerifiedEnd { get; private set; }

    /// <summary>When set, the keeper no longer follows the log, so every call either completes or fails.</summary>
    public bool IsEnding { get; set; }

    /// <summary>Runs after each successful call while the faults last, once there is an acknowledged backup.</summary>
    public Func<IPlatform, CancellationToken, Task> AfterBackup { get; set; } = static (_, _) => Task.CompletedTask;

    /// <summary>The reason for the most recent failure in <see cref="TakeFromEachAsync"/>.</summary>
    public string LastRefusal { get; private set; } = "nothing";

    /// <summary>
    /// After the faults, the keeper uses long timeouts, and follows the log for longer and longer. The short times of the faulty phase may
    /// never suffice for a backup.
    /// </summary>
    private bool IsPatient => Restrictions.MeasurableProgress.AppliesIf(healedAt() is not null, world);

    public void Boot() => machine.Boot(RunAsync);

    /// <summary>Rewrites a backup's manifest in the older format, without the cluster UID.</summary>
    public static async Task RemoveUidAsync(IPlatform platform, string folder, CancellationToken cancellationToken)
    {
        var files = new BackupFolder(platform.Disk, folder);
        await files.PublishAsync(await files.LoadAsync(cancellationToken) with { ClusterUid = 0 }, cancellationToken);
    }

    /// <summary>Checks that the backup in a folder is intact and reaches the acknowledged index.</summary>
    public async Task CheckAsync(IPlatform platform, int folder, CancellationToken cancellationToken)
    {
        try
        {
            BackupSummary found = await BackupVerification.VerifyAsync(platform.Disk, Folders[folder], cancellationToken);
            world.Count("backup.verified");
            VerifiedEnd = Math.Max(VerifiedEnd, found.End.Index);
            if (found.End.Index < _acknowledged[folder] || found.End.Index > cluster.Commits.Newest)
            {
                Fail("backup.wrong-end", $"{Folders[folder]} ends at {found.End}; it was acknowledged up to {_acknowledged[folder]}, and "
                    + $"{cluster.Commits.Newest} is committed");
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

    /// <summary>Takes a new backup from each member: every member must eventually serve one, whatever was interrupted earlier.</summary>
    public async Task TakeFromEachAsync(IPlatform platform, CancellationToken stop)
    {
        foreach (NetworkAddress member in cluster.Members.Select(AddressOf).ToArray())
        {
            var taker = new BackupTaker(WithToken(platform), OptionsFor($"last-{member.Host}") with { Addresses = [member] });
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
            (ClusterNode Node, int Boots)[] down =
                [.. cluster.Nodes.Where(static node => node is { Boots: > 0, Machine.IsOn: false }).Select(node => (node, node.Boots))];
            try
            {
                await platform.Clock.DelayAsync(plan.PauseMax * random.NextDouble(), stop);
                await CheckAsync(platform, _acknowledged.Count - 1, stop);

                // While a member's disk hangs, the request of a new backup for the state has to wait.
                bool mayBeginAnother = End > 0 && !IsEnding && _acknowledged.Count < FoldersByChoiceMax;
                if (mayBeginAnother && cluster.Nodes.Any(static node => node.DiskHangs))
                {
                    _acknowledged.Add(0);
                }

                await WorkAsync(platform, random, stop);
                if (End > 0 && !IsPatient)
                {
                    await AfterBackup(platform, stop);
                }
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                return;
            }
            catch (BackupGapException gap)
            {
                RequireNamed(
                    gap,
                    down.Where(static one => one.Node.Boots == one.Boots && !one.Node.Machine.IsOn).Select(static one => one.Node));
                world.Count("backup.gaps");
                _acknowledged.Add(0);
            }
            catch (BackupCorruptException exception)
            {
                Fail("backup.damaged", exception.Message);
                return;
            }
            catch (Exception exception) when (exception is DiskException or BackupException && DiskFailures.Explain(exception))
            {
                // A test restore reports the failure of its disk as the cause of a BackupException.
                world.Count("backup.disk-failures");
            }
            catch (BackupException)
            {
                world.Count("backup.not-served");
            }
        }
    }

    private async Task WorkAsync(IPlatform platform, Random random, CancellationToken stop)
    {
        string folder = Folders[^1];
        BackupOptions options = OptionsFor(folder) with
        {
            FollowInterval = plan.PauseMax * (0.05 + (0.5 * random.NextDouble())),
            AllowsStale = random.Next(4) == 0,
        };
        var taker = new BackupTaker(WithToken(platform), options);
        ulong required = options.AllowsStale ? 0 : cluster.Commits.Newest;
        if (!await platform.Disk.ExistsAsync($"{folder}/backup.manifest", stop))
        {
            BackupSummary taken = await taker.TakeAsync(stop);
            world.Count("backup.taken");
            Acknowledge(taken, required);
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
            Acknowledge(continued, required);
        }
        else
        {
            TimeSpan extension = (world.Now - healedAt()) / 4 ?? TimeSpan.Zero;
            await FollowForAsync(platform, taker, (plan.PauseMax * (1 + random.NextDouble())) + extension, stop);
            world.Count("backup.followed");
        }
    }

    /// <summary>Following never ends by itself, except with an error.</summary>
    public static async Task FollowForAsync(IPlatform platform, BackupTaker taker, TimeSpan time, CancellationToken stop)
    {
        using var deadline = Deadline.After(platform.Clock, time, stop);
        try
        {
            await taker.FollowAsync(deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.Expired)
        {
            // The time is up.
        }
    }

    private static NetworkAddress AddressOf(ClusterNode node) => node.Options.AdvertisedAddress!.Value;

    /// <summary>The list of addresses still has the nodes that were removed or destroyed.</summary>
    private IPlatform WithToken(IPlatform platform) => cluster.Client.Credential?.PresentedOn(platform) ?? platform;

    private BackupOptions OptionsFor(string folder) => new()
    {
        Addresses = [.. cluster.Nodes.Where(node => node.Boots > 0 || cluster.Founders.Contains(node)).Select(AddressOf)],
        ClusterId = ClusterUnderTest.ClusterId,
        Folder = folder,
        ConnectLimit = IsPatient ? PatientTimeout : plan.ConnectLimit,
        HandshakeLimit = IsPatient ? PatientTimeout : plan.ConnectLimit,
        RequestLimit = IsPatient || 4 * plan.ConnectLimit > PatientTimeout ? PatientTimeout : 4 * plan.ConnectLimit,
        AttemptsMax = IsPatient ? 5 : plan.AttemptsMax,
        RetryDelayMin = plan.ConnectLimit / 10,
        RetryDelayMax = plan.ConnectLimit,
        State = plan.RestoredState("state"),
        FileBytesMax = plan.FileBytesMax,
        BufferBytes = plan.BufferBytes,
    };

    private void Acknowledge(BackupSummary backup, ulong required)
    {
        if (backup.End.Index < required)
        {
            Fail("backup.stale", $"{Folders[^1]} ends at {backup.End}, but entry {required} was committed before the call");
        }

        _acknowledged[^1] = Math.Max(_acknowledged[^1], backup.End.Index);
    }

    /// <summary>Nothing is known about the log of a node that was down during the whole call.</summary>
    private void RequireNamed(BackupGapException gap, IEnumerable<ClusterNode> down)
    {
        if (down.FirstOrDefault(node => !gap.Unavailable.Contains(AddressOf(node))) is { } unasked)
        {
            Fail("backup.false-gap", $"n{unasked.Id} was down, and may have the entries, but the backup reports: {gap.Message}");
        }
    }

    private void Fail(string check, string what) => world.Fail(ViolationClass.Safety, check, what);
}
