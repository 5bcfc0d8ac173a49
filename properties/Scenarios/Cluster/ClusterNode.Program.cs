using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Properties.Cluster.Workloads;
using SimGraph.Properties.Tracing;
using SimGraph.Replication.Folder;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster;

/// <content>The one program of a member: the node, and the components that the workloads add.</content>
internal sealed partial class ClusterNode
{
    private static readonly TimeSpan PauseBetweenStops = TimeSpan.FromMilliseconds(300);

    private async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        var observer = new Observer(this);
        MemberComponent[] components = [.. _cluster.Workloads.SelectMany(workload => workload.CreateComponents(this, platform))];
        IReplicaObserver tapped = components.Aggregate((IReplicaObserver)observer, static (inner, component) => component.Tap(inner));
        Office = new StableLeader(this, _cluster, ReplicaTrace.Around(Machine, _cuts.Watch(_options, tapped)));
        var replica = new ReplicaNode(platform, _options, Office).TellToFound(_cluster.Founded);
        Replica = replica;
        var inspector = new TaskScope(platform.Tasks, "inspector");
        _inspectionWanted = new AsyncSignal();
        await HostedPrograms.RunAsync(
            platform,
            async () =>
            {
                if (await TryStartAsync(replica, components, stop))
                {
                    inspector.Run("inspect", InspectAsync);
                    await HostedPrograms.UntilEitherAsync(replica.Completion, stop);
                }
            },
            async random =>
            {
                await inspector.StopAsync();
                await StopAllAsync(platform, replica, components, random);
                observer.HasStopped = true;
                StateChecks.RequireReleased(Machine, State);
                await RefuseStartAsync(replica);
            },
            stop);
    }

    private async Task<bool> TryStartAsync(ReplicaNode replica, MemberComponent[] components, CancellationToken stop)
    {
        try
        {
            foreach (MemberComponent component in components)
            {
                await component.OpenAsync(replica, stop);
            }

            await replica.StartAsync(stop);
            foreach (MemberComponent component in components)
            {
                await component.StartAsync(replica, stop);
            }

            return true;
        }
        catch (StopTimeoutException) when (Exemptions.SlowStop.AppliesIf(HasShortStopLimit, _world))
        {
            // A start that ends early closes what it has opened, within the same limit as a stop.
            return false;
        }
    }

    private async Task StopAllAsync(IPlatform platform, ReplicaNode replica, MemberComponent[] components, Random random)
    {
        bool nodeStopsFirst = components.Length > 0 && random.Next(4) == 0;
        if (nodeStopsFirst)
        {
            // The other order must be safe too: the components then get requests for a node that has stopped.
            await StopNodeAsync();
            await platform.Clock.DelayAsync(PauseBetweenStops, Uninterrupted.Token);
        }

        foreach (MemberComponent component in Enumerable.Reverse(components))
        {
            await RepeatStopAsync(() => HostedPrograms.StopAsync(component.StopAsync, random), HasLongDiskStalls);
        }

        if (components.Length > 0 && !nodeStopsFirst && random.Next(2) == 0)
        {
            // The node must keep running without them.
            await platform.Clock.DelayAsync(PauseBetweenStops, Uninterrupted.Token);
        }

        await StopNodeAsync();
        foreach (MemberComponent component in components)
        {
            await RepeatStopAsync(component.CloseAsync, HasLongDiskStalls);
        }

        Task StopNodeAsync() => RepeatStopAsync(() => HostedPrograms.StopAsync(replica.StopAsync, random), HasShortStopLimit, () =>
        {
            platform.Probes.Reachable(ClusterProbes.LateStop);
            StateChecks.RequireAllCancelled(Machine, _cluster.IsOfWorkload);
        });
    }

    /// <summary>Repeats a stop that has timed out because of the disk. The machine's own timeout still bounds the whole stop.</summary>
    /// <param name="stop">The stop.</param>
    /// <param name="hasShortLimit">Whether an ordinary delay of the disk is enough for a timeout.</param>
    /// <param name="afterHang">Called after a timeout while the disk hung.</param>
    private async Task RepeatStopAsync(Func<Task> stop, bool hasShortLimit, Action? afterHang = null)
    {
        while (true)
        {
            TimeSpan from = _world.Now;
            try
            {
                await stop();
                return;
            }
            catch (StopTimeoutException) when (Exemptions.SlowStop.AppliesIf(_diskHangsUntil > from || hasShortLimit, _world))
            {
                if (_diskHangsUntil > from)
                {
                    afterHang?.Invoke();
                }
            }
        }
    }

    private async Task InspectAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await _inspectionWanted.WaitAsync(cancellationToken);
            await _inspection!(State!, cancellationToken);
            IsInspected = true;
        }
    }

    /// <summary>A stopped node must refuse to start again. Otherwise it would accept requests that it never processes.</summary>
    private async Task RefuseStartAsync(ReplicaNode replica)
    {
        try
        {
            await replica.StartAsync(Uninterrupted.Token);
            _world.Fail(
                ViolationClass.Safety, "lifecycle.started-after-stop", $"n{Id} was stopped, and a start afterwards succeeded");
        }
        catch (OperationCanceledException)
        {
            // Expected.
        }
    }

    private bool ExpectsFailure(Exception exception)
    {
        bool mayBeTaken = Second is { } second && (_folderMayBeTaken || second.Starts > _startsBefore);
        return Exemptions.DamageEndsNode.AppliesIf(Damage.TryExplain(exception), _world)
            || Exemptions.DiskErrorEndsServer.AppliesIf(DiskMayFail && DiskFailures.Explain(exception), _world)
            || Exemptions.FolderTaken.AppliesIf(exception is DataFolderException && mayBeTaken, _world);
    }
}
