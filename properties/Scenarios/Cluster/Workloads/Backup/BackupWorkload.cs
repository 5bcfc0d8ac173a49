// While the cluster's faults last, a machine takes, extends and restores backups; its disk fails, and it
// crashes at arbitrary moments. Once everything has healed, the backup must reach the newest entry. A new cluster with the same name must
// not continue it. Each backup is then restored to several indexes and compared with the members' state at those indexes.

using SimGraph.Properties.Backup;
using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Backup;

internal sealed class BackupWorkload : Workload
{
    /// <summary>More than one backup call makes.</summary>
    private const int FlushesBeforeCrashMax = 12;

    /// <summary>A zero pause completes immediately, so the machine would crash and restart forever within one step.</summary>
    private static readonly TimeSpan CrashPauseMin = TimeSpan.FromMilliseconds(1);

    private readonly BackupPlan _plan;
    private readonly BackupKeeper _keeper;
    private readonly BackupRestorer _restorer;

    private BackupWorkload(ClusterRun run)
        : base(run)
    {
        _plan = run.Plan.Backup! with { SessionsMax = Cluster.Nodes[0].Options.State.SessionsMax };
        Machine machine = World.AddMachine("b", StrictMachines.Options with { Disk = _plan.Disk });
        _keeper = run.Programs.Add(new BackupKeeper(World, machine, _plan, Cluster, () => run.HealedAt));
        _restorer = new BackupRestorer(World, _keeper, _plan, Cluster.Commits, run.Plan);
        _keeper.AfterBackup = _restorer.RestoreUnderFaultsAsync;
    }

    public static WorkloadKind Kind { get; } = new("backup", static plan => plan.Backup is not null, static run => new BackupWorkload(run))
    {
        AddTo = static (plan, planner) => new BackupPlanner(planner).AddTo(plan),
        Clients = static _ => 1,
    };

    public override void Start(TaskScope faults)
    {
        if (_plan.CrashPauseMax > TimeSpan.Zero)
        {
            faults.Run("crash-taker", CrashAsync);
        }
    }

    public override Task ServeAsync(MajorityProgress majority)
    {
        ulong committed = Cluster.Commits.Newest;
        return majority.UntilAsync(
            MajorityProgress.Check, () => _keeper.VerifiedEnd < committed ? $"the backup lacks entry {committed}" : null);
    }

    public override Task QuiesceAsync()
    {
        ulong committed = Cluster.Commits.Newest;
        return Run.WaitUntilAsync(
            () => Math.Max(_keeper.End, _keeper.VerifiedEnd) >= committed,
            "backup.no-progress",
            () => $"no backup reaches entry {committed} while the clients continue");
    }

    public override async Task CheckAsync()
    {
        _keeper.IsEnding = true;
        await Run.WaitUntilAsync(
            () => _keeper.End >= Cluster.Commits.Newest && Cluster.Commits.Newest > 0,
            "backup.no-progress",
            () => $"the backup ends at {_keeper.End}, and {Cluster.Commits.Newest} is committed");
        await Run.Programs.EndAsync([_keeper.Machine], Run.Plan.StopLimit);
        _keeper.Machine.Boot(_keeper.TakeFromEachAsync);
        await Run.WaitUntilAsync(
            () => !_keeper.Machine.IsOn, "backup.not-served", () => $"a member serves no new backup: {_keeper.LastRefusal}");
        await RestoreAsync();
    }

    private async Task RestoreAsync()
    {
        Run.EnterPhase("restore");
        if (_plan.IsFoundedAgain)
        {
            await _keeper.Machine.Boot(new RefoundedCluster(World, _keeper, Cluster.Client.ClusterId).RunAsync).Exited;
        }

        if (_plan.HasBusyCluster)
        {
            Machine busy = World.AddMachine("busy", StrictMachines.Options);
            await busy.Boot(new BusyCluster(busy).RunAsync).Exited;
        }

        if (_plan.HasRolledBackCluster)
        {
            Machine rolledBack = World.AddMachine("rolled-back", StrictMachines.Options);
            await rolledBack.Boot(new RolledBackCluster(rolledBack).RunAsync).Exited;
        }

        await InterruptRestoreAsync();
        if (_restorer.HasAttempts)
        {
            await _keeper.Machine.Boot(_restorer.CheckAttemptsAsync).Exited;
        }

        _keeper.Machine.Boot(_restorer.RestoreAsync);
        await Run.WaitUntilAsync(() => !_keeper.Machine.IsOn, "backup.restore-stuck", static () => "the restores do not end");
        _keeper.Machine.PowerLoss();
        _keeper.Machine.Boot(_restorer.StartAsync);
        await Run.WaitUntilAsync(() => _restorer.IsDone, "backup.restore-stuck", static () => "the restored cluster accepts no write");
        await _keeper.Machine.StopAsync(Run.Plan.StopLimit);
    }

    private async Task InterruptRestoreAsync()
    {
        if (_plan.RestoreEndsAt == 0)
        {
            return;
        }

        Machine machine = _keeper.Machine;
        await using var scope = new TaskScope(Run.Platform.Tasks, "interrupt");
        scope.Run(_plan.StopsRestore ? "stop" : "power-loss", async token =>
        {
            await World.Trace.Triggers.WhenAsync("flush", _plan.RestoreEndsAt - 1, [machine], token);
            if (_plan.StopsRestore)
            {
                await machine.StopAsync(Run.Plan.StopLimit);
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
        Random random = Run.Platform.Random.Get("backup.crashes");
        while (true)
        {
            await WaitForCrashAsync(random, cancellationToken);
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

    private async Task WaitForCrashAsync(Random random, CancellationToken cancellationToken)
    {
        if (_plan.CrashesAtFlushes)
        {
            await World.Trace.Triggers.WhenAsync("flush", random.Next(FlushesBeforeCrashMax), [_keeper.Machine], cancellationToken);
            return;
        }

        TimeSpan pause = _plan.CrashPauseMax * random.NextDouble();
        await Run.Platform.Clock.DelayAsync(pause < CrashPauseMin ? CrashPauseMin : pause, cancellationToken);
    }
}
