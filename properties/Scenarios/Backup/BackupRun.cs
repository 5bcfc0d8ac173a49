// One run of the backup scenario. While the cluster's script runs, a machine takes, extends and restores backups; its disk fails, and it
// crashes at arbitrary moments. Once everything has healed, the backup must reach the newest entry. A new cluster with the same name must
// not continue it. Each backup is then restored to several indexes and compared with the members' state at those indexes.

using SimGraph.Properties.Cluster;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Backup;

internal sealed class BackupRun : ClusterPhases
{
    /// <summary>A zero pause completes immediately, so the machine would crash and restart forever within one step.</summary>
    private static readonly TimeSpan CrashPauseMin = TimeSpan.FromMilliseconds(1);

    private readonly BackupPlan _plan;
    private readonly BackupKeeper _keeper;
    private readonly BackupRestorer _restorer;

    public BackupRun(World world, IPlatform harness, BackupPlan plan)
        : base(world, harness, plan.Cluster)
    {
        _plan = plan;
        Machine machine = world.AddMachine("b", StrictMachines.Options with { Disk = plan.Disk });
        _keeper = new BackupKeeper(world, machine, plan, Cluster.Client, Cluster.Commits)
        {
            MemberDiskHangs = () => Cluster.Nodes.Any(static node => node.DiskHangs),
        };
        _restorer = new BackupRestorer(world, _keeper, plan, Cluster.Commits);
        _keeper.AfterBackup = _restorer.RestoreUnderFaultsAsync;
    }

    protected override IMachineProgram SweptClient => _keeper;

    protected override void Start(TaskScope faults)
    {
        base.Start(faults);
        _keeper.Boot();
        if (_plan.CrashPauseMax > TimeSpan.Zero)
        {
            faults.Run("crash-taker", CrashAsync);
        }
    }

    protected override async Task RecoverAsync()
    {
        if (!_keeper.Machine.IsOn)
        {
            _keeper.Boot();
        }

        _keeper.PatientSince = World.Now;
        await SurviveOutageAsync(() => _keeper.VerifiedEnd);
        ulong committed = Cluster.Commits.Newest;
        await UntilAsync(
            () => Math.Max(_keeper.End, _keeper.VerifiedEnd) >= committed,
            "backup.no-progress",
            () => $"no backup reaches entry {committed} while the clients continue");
        await EndWorkAsync();
        _keeper.IsEnding = true;
        await UntilAsync(
            () => _keeper.End >= Cluster.Commits.Newest && Cluster.Commits.Newest > 0,
            "backup.no-progress",
            () => $"the backup ends at {_keeper.End}, and {Cluster.Commits.Newest} is committed");
        await _keeper.Machine.StopAsync(Times.Stop);
        _keeper.Machine.Boot(_keeper.TakeFromEachAsync);
        await UntilAsync(
            () => !_keeper.Machine.IsOn, "backup.not-served", () => $"a member serves no new backup: {_keeper.LastRefusal}");
        await RequireNothingRetainedAsync(LongLivedData.Among(Machines), LongLivedData.Timeout);

        Enter("restore");
        if (_plan.IsFoundedAgain)
        {
            await _keeper.Machine.Boot(new RefoundedCluster(World, _keeper, Cluster.Client.ClusterId).RunAsync).Exited;
        }

        if (_plan.HasBusyCluster)
        {
            Machine busy = World.AddMachine("busy", StrictMachines.Options);
            await busy.Boot(new BusyCluster(busy).RunAsync).Exited;
        }

        await InterruptRestoreAsync();
        if (_restorer.HasAttempts)
        {
            await _keeper.Machine.Boot(_restorer.CheckAttemptsAsync).Exited;
        }

        _keeper.Machine.Boot(_restorer.RestoreAsync);
        await UntilAsync(() => !_keeper.Machine.IsOn, "backup.restore-stuck", static () => "the restores do not end");
        _keeper.Machine.PowerLoss();
        _keeper.Machine.Boot(_restorer.StartAsync);
        await UntilAsync(() => _restorer.IsDone, "backup.restore-stuck", static () => "the restored cluster accepts no write");
    }

    private async Task InterruptRestoreAsync()
    {
        if (_plan.RestoreEndsAt == 0)
        {
            return;
        }

        Machine machine = _keeper.Machine;
        await using var scope = new TaskScope(Harness.Tasks, "interrupt");
        scope.Run(_plan.StopsRestore ? "stop" : "power-loss", async token =>
        {
            await World.Trace.Triggers.WhenAsync("flush", _plan.RestoreEndsAt - 1, [machine], token);
            if (_plan.StopsRestore)
            {
                await machine.StopAsync(Times.Stop);
            }
            else
            {
                machine.PowerLoss();
            }
        });
        await machine.Boot(_restorer.AttemptAsync).Exited;
    }

    private async Task CrashAsync(CancellationToken cancellationToken)
    {
        Random random = Harness.Random.Get("backup.crashes");
        while (true)
        {
            TimeSpan pause = _plan.CrashPauseMax * random.NextDouble();
            await Harness.Clock.DelayAsync(pause < CrashPauseMin ? CrashPauseMin : pause, cancellationToken);
            if (World.Sweep.OmitsFaultsIn(World.Scheduler.Steps))
            {
                return;
            }

            World.CountFault("backup.taker-down");
            if (random.Next(2) == 0)
            {
                _keeper.Machine.Crash();
            }
            else
            {
                _keeper.Machine.PowerLoss();
            }

            _keeper.Boot();
        }
    }
}
