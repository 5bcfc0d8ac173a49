// A node of the cluster under test: a machine, the program it boots, and the observer that tells the checkers what the node decides. The
// supervisor starts a process again that aborted because of its disk, as a service manager would.

using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Cluster.Faults;
using SimGraph.Replication;
using SimGraph.Replication.Folder;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Cluster;

/// <summary>A node of the cluster under test.</summary>
internal sealed class ClusterNode
{
    /// <summary>Entries that leaders write of their own, whatever the log holds.</summary>
    private const int LogSlackBytes = 16 * 1024;

    private readonly World _world;
    private readonly ClusterUnderTest _cluster;
    private ReplicaOptions _options;
    private bool _bootedBefore;
    private TimeSpan _diskHangsUntil;
    private bool _wasToldToStop;
    private bool _folderMayBeTaken;
    private int _startsBefore;
    private AsyncSignal _inspectionWanted = new();
    private Func<ReplicatedStateMachine, CancellationToken, Task>? _inspection;

    public ClusterNode(World world, Machine machine, ReplicaOptions options, ClusterUnderTest cluster)
    {
        _world = world;
        Machine = machine;
        _options = options;
        _cluster = cluster;
        machine.ExpectsFailure = ExpectsFailure;
    }

    public Machine Machine { get; }

    public NodeId Id => _options.Self;

    /// <summary>How it runs.</summary>
    public ReplicaOptions Options => _options;

    /// <summary>The process that was started beside it; null if none ever was.</summary>
    public SecondProcess? Second { get; private set; }

    /// <summary>The running node; null while its machine is off.</summary>
    public ReplicaNode? Replica { get; private set; }

    /// <summary>The state that the running process applies to; null until it has recovered.</summary>
    public ReplicatedStateMachine? State { get; private set; }

    /// <summary>True once what <see cref="Inspect"/> asked for was done.</summary>
    public bool IsInspected { get; private set; }

    /// <summary>True while the script keeps the machine off.</summary>
    public bool IsHeldDown { get; set; }

    /// <summary>Whether the number of entries alone says when its state is flushed: no run holds enough bytes of small commands.</summary>
    public bool FlushesByEntries { get; init; }

    /// <summary>Whether its disk may fail it, so that an abort is no violation.</summary>
    public bool DiskMayFail { get; set; }

    /// <summary>True while a script slows its clock down so far that its own limits are far from the script's.</summary>
    public bool ClockCrawls { get; set; }

    /// <summary>Says how a node runs that boots again; null: as before.</summary>
    public Func<ReplicaOptions, ReplicaOptions>? Relocate { get; init; }

    /// <summary>True once the machine is lost with its disk: it never comes back, as a node without its vote must not.</summary>
    public bool IsGone { get; private set; }

    /// <summary>The data folder that it had before it lost its disk, until the operator has replaced it; 0 for none.</summary>
    public ulong LostFolder { get; private set; }

    /// <summary>True from the moment at which its process is told to stop until that has ended.</summary>
    public bool IsStopping => _wasToldToStop && Machine.IsOn;

    public void Boot()
    {
        if (!IsGone)
        {
            _wasToldToStop = false;
            _folderMayBeTaken = Second is { IsOn: true };
            _startsBefore = Second?.Starts ?? 0;
            State = null;
            _options = _bootedBefore && Relocate is not null ? Relocate(_options) : _options;
            _bootedBefore = true;
            Machine.Boot(RunAsync);
        }
    }

    /// <summary>Starts its program a second time, beside the process that may run.</summary>
    public void StartAgain() => (Second ??= new SecondProcess(_world, this)).Start();

    /// <summary>The log in memory must stay within its limit, but for what is not committed where it holds nothing else.</summary>
    public void CheckMemory()
    {
        long most = _options.LogBytesMax + _options.RequestBytesMax + LogSlackBytes;
        if (Machine.IsOn && Replica?.Status is { } status && status.LogBytes > most)
        {
            _world.Fail(
                ViolationClass.Safety, "log.too-large",
                $"node {Id.Value} holds {status.LogBytes} bytes of its log in memory, and may hold {_options.LogBytesMax}: {status}");
        }
    }

    /// <summary>The machine burns down.</summary>
    public void Lose()
    {
        IsGone = true;
        IsHeldDown = true;
        Machine.PowerLoss();
        Machine.Wipe();
        State = null;
    }

    /// <summary>
    /// The disk is lost. The node starts again on an empty one, with the options that it was founded with, and as if nothing had
    /// happened.
    /// </summary>
    /// <param name="folder">What the membership says of its data folder.</param>
    public void LoseDisk(ulong folder)
    {
        LostFolder = folder;
        Machine.PowerLoss();
        Machine.Wipe();
        State = null;
        _cluster.Logs.Lose(Id);
        _cluster.Elections.Forget(Id);
        _cluster.Memberships.Forget(Id);
    }

    /// <summary>The operator has replaced the node that had lost its disk.</summary>
    public void Replaced()
    {
        LostFolder = 0;
        _cluster.Logs.Replace(Id);
    }

    /// <summary>Stops it gracefully within the limit, and as much later as its disk still hangs.</summary>
    public Task StopAsync(TimeSpan limit)
    {
        _wasToldToStop = true;
        return Machine.StopAsync(DiskHangs ? limit + (_diskHangsUntil - _world.Now) : limit);
    }

    public bool DiskHangs => _diskHangsUntil > _world.Now;

    /// <summary>Its disk, or one folder of it, answers nothing for so long.</summary>
    public void HangDisk(TimeSpan time, string? folder = null)
    {
        TimeSpan until = _world.Now + time;
        _diskHangsUntil = until > _diskHangsUntil ? until : _diskHangsUntil;
        if (folder is null)
        {
            Machine.Disk.StallFor(time);
        }
        else
        {
            Machine.Disk.StallFor(time, folder);
        }
    }

    /// <summary>Lets the running process look at its own state.</summary>
    public void Inspect(Func<ReplicatedStateMachine, CancellationToken, Task> inspection)
    {
        _inspection = inspection;
        _inspectionWanted.Set();
    }

    private async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        var observer = new Observer(this);
        var replica = new ReplicaNode(platform, _options, observer);
        Replica = replica;
        var inspector = new TaskScope(platform.Tasks, "inspector");
        _inspectionWanted = new AsyncSignal();
        await HostedPrograms.RunAsync(
            platform,
            async () =>
            {
                await replica.StartAsync(stop);
                inspector.Run("inspect", InspectAsync);
                await HostedPrograms.UntilEitherAsync(replica.Completion, stop);
            },
            async random =>
            {
                await inspector.StopAsync();
                await StopReplicaAsync(platform, replica, random);
                observer.HasStopped = true;
                StateChecks.RequireReleased(Machine, State);
                await RefuseStartAsync(replica);
            },
            stop);
    }

    /// <summary>A stop that a hung disk made late says so and is asked for again: once the disk answers it comes to its end.</summary>
    private async Task StopReplicaAsync(IPlatform platform, ReplicaNode replica, Random random)
    {
        while (true)
        {
            TimeSpan from = _world.Now;
            try
            {
                await HostedPrograms.StopAsync(replica.StopAsync, random);
                return;
            }
            catch (StopTimeoutException) when (_diskHangsUntil > from)
            {
                platform.Probes.Reachable(ClusterProbes.LateStop);
                StateChecks.RequireAllToldToStop(Machine);
            }
        }
    }

    private async Task InspectAsync(CancellationToken cancellationToken)
    {
        await _inspectionWanted.WaitAsync(cancellationToken);
        await _inspection!(State!, cancellationToken);
        IsInspected = true;
    }

    /// <summary>A node that has stopped stays so, and says so: one that seemed to start again would accept what it never sends.</summary>
    private async Task RefuseStartAsync(ReplicaNode replica)
    {
        try
        {
            await replica.StartAsync(CancellationToken.None);
            _world.Fail(
                ViolationClass.Safety, "lifecycle.started-after-stop", $"node {Id.Value} was stopped, and a start afterwards succeeded");
        }
        catch (OperationCanceledException)
        {
            // As it must be.
        }
    }

    private bool ExpectsFailure(Exception exception)
    {
        bool isDisk = DiskMayFail && DiskFailures.Explain(exception);
        if (isDisk)
        {
            _world.Count("cluster.disk-aborts");
        }

        return isDisk
            || (exception is DataFolderException && Second is { } second && (_folderMayBeTaken || second.Starts > _startsBefore));
    }

    private sealed class Observer(ClusterNode node) : IReplicaObserver
    {
        private LogPosition? _flushed;

        public bool HasStopped { get; set; }

        public void Started(HardState hard, LogPosition last, ReplicatedStateMachine state)
        {
            Check();
            node.State = state;
            node._cluster.Elections.Restarted(node.Id, hard);
            node._cluster.Commits.Restarted(node.Id, last, state);
        }

        public void RoleChanged(ConsensusRole role, ulong term, NodeId? leader)
        {
            Check();
            node._cluster.Elections.RoleChanged(node.Id, role, term, leader);
            node._world.Trace.Triggers.Report(node.Machine, LogManeuvers.NodeChanged);
        }

        public void MembershipChanged(Membership membership, ulong index)
        {
            Check();
            if (node.LostFolder == 0 || index > 0)
            {
                // What a node without its disk takes for the membership decides nothing.
                node._cluster.Memberships.Follow(node.Id, membership, index);
            }
        }

        public void LogPersisted(LogPosition? start, IReadOnlyList<LogEntry> entries)
        {
            Check();
            node._cluster.Logs.Persisted(node.Id, start, entries);
            node._world.Trace.Triggers.Report(node.Machine, LogManeuvers.NodeChanged);
        }

        public void Acknowledged(LogPosition position, WriteAcknowledgement acknowledgement)
        {
            Check();
            node._cluster.Acknowledgements.Acknowledged(node.Id, position, acknowledgement);
        }

        public void Committed(LogEntry entry)
        {
            Check();
            node._cluster.Commits.Committed(node.Id, entry);
            node._world.Trace.Triggers.Report(node.Machine, LogManeuvers.NodeChanged);
        }

        public void Applied(LogEntry entry, ReplicatedStateMachine state)
        {
            Check();
            node._cluster.Commits.Applied(node.Id, entry, state);
        }

        public void StateFlushed(LogPosition position)
        {
            Check();
            CheckFlushIsDue(position);
            StateChecks.RequireDurable(node.Machine, node.State!, position);
            node._cluster.Commits.StateFlushed(node.Id, position);
        }

        public void SnapshotInstalled(LogPosition position, ReplicatedStateMachine state)
        {
            Check();
            _flushed = null;
            node.State = state;
            node._cluster.Commits.SnapshotInstalled(node.Id, position, state);
        }

        /// <summary>Only a chance point may let a state be flushed sooner than the options say.</summary>
        private void CheckFlushIsDue(LogPosition position)
        {
            if (_flushed is { } before && node.FlushesByEntries && !node._world.Options.ChancePoints
                && position.Index < before.Index + (ulong)node._options.FlushEntries)
            {
                node._world.Fail(
                    ViolationClass.Safety, "state.flushed-too-soon",
                    $"node {node.Id.Value} flushed its state at entry {before.Index} and at {position.Index}, where "
                        + $"{node._options.FlushEntries} entries must lie between");
            }

            _flushed = position;
        }

        private void Check()
        {
            if (HasStopped)
            {
                node._world.Fail(
                    ViolationClass.Leak, "leak.callback-after-stop",
                    $"node {node.Id.Value} called its observer after StopAsync had returned");
            }
        }
    }
}
