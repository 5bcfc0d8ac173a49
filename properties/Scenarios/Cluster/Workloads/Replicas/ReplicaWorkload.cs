// Every member publishes its entries. Writers write, some by forwarding, while read replicas follow. Once everything has healed, every
// replica must reach the newest entry with the members' digest, and be healthy again.

using System.Collections.Immutable;
using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Properties.Fanout;
using SimGraph.Replication;
using SimGraph.Replication.Client;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Fanout.Forwarding;
using SimGraph.Replication.Fanout.Health;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Cluster.Workloads.Replicas;

internal sealed class ReplicaWorkload : Workload
{
    private const string StrangerName = "newer";
    private const string ForeignerName = "foreign";
    private const string NoConvergence = "fanout.no-convergence";
    private const string GoneName = "gone";
    private const int CentrePort = 9190;
    private const int ClosedPort = 9191;

    // The end of the faults and the start of an outage can each make one transfer useless.
    private const int StatesMax = 3;

    /// <summary>A slow replica gets minutes, but one that does nothing fails sooner, because a long wait makes shrinking slow.</summary>
    private static readonly TimeSpan StallMax = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly FanoutPlan _plan;
    private readonly FanoutChecker _checker;
    private readonly SortedDictionary<string, PublisherComponent> _publishers = new(StringComparer.Ordinal);
    private readonly List<FanoutFollower> _followers = [];
    private readonly List<CounterWriter> _writers = [];
    private readonly List<WriterHistory> _histories = [];
    private readonly FanoutStranger? _stranger;
    private readonly FanoutForeigner? _foreigner;
    private long _chunksSent;

    private ReplicaWorkload(ClusterRun run)
        : base(run)
    {
        _plan = run.Plan.Replicas!;
        _checker = new FanoutChecker(World, Cluster.Commits);
        AddNames();
        AddFollowers();
        AddWriters();
        _stranger = _plan.Stranger ? new FanoutStranger(run.Programs.AddMachine(StrangerName), _followers) : null;
        _foreigner = _plan.Foreigner ? new FanoutForeigner(run.Programs.AddMachine(ForeignerName)) : null;
    }

    public static WorkloadKind Kind { get; } = new(
        "replicas", static plan => plan.Replicas is not null, static run => new ReplicaWorkload(run))
    {
        AddTo = static (plan, planner) => new FanoutPlanner(planner).AddTo(plan),
        Clients = static plan =>
            plan.Replicas!.Writers + plan.Replicas.Forwarders + ((plan.Nodes + plan.Spares) * plan.Replicas.Limits.ForwardersMax),
        CommandBytes = 4 * 1024,

        // A forwarded write cannot name a level, and a write for all members cannot succeed while one is faulty.
        IntolerableDefaults = [WriteAcknowledgement.All],
        ConfigureMember = static (plan, options) => plan.Replicas is not { EvictsSessions: true } replicas ? options : options with
        {
            State = options.State with { SessionsMax = Math.Max(1, plan.Clients.Count + replicas.Writers + replicas.Forwarders - 1) },
        },
    };

    public override IEnumerable<Machine> Writers => _writers.Select(static writer => writer.Machine);

    public override IEnumerable<string> Scopes => PublisherComponent.Scopes;

    private IEnumerable<string> Hosts => Cluster.Nodes.Select(static node => node.Machine.Name);

    private FanoutFollower? Late => _plan.LateReplicaAt > TimeSpan.Zero ? _followers.LastOrDefault() : null;

    /// <summary>With too few sessions, only some writer must succeed.</summary>
    private IEnumerable<long> Acknowledged => Exemptions.TooFewSessions.AppliesIf(_plan.EvictsSessions && _writers.Count > 1, World)
        ? [_writers.Sum(static writer => writer.Acknowledged)] : _writers.Select(static writer => writer.Acknowledged);

    public override IEnumerable<MemberComponent> CreateComponents(ClusterNode node, IPlatform platform) =>
        [_publishers[node.Machine.Name] = new PublisherComponent(platform, PublisherOptionsOf(node))];

    public override IEnumerable<string> Describe() => _followers.Select(static follower => follower.Describe());

    public override void Start(TaskScope faults)
    {
        _stranger?.Boot();
        _foreigner?.Boot();
        if (Late is { } late)
        {
            Run.Programs.HoldDown(late.Machine);
            faults.Run("late-replica", async cancellationToken =>
            {
                await Run.Platform.Clock.DelayAsync(_plan.LateReplicaAt, cancellationToken);
                Run.Programs.Release(late.Machine);
            });
        }

        faults.Run("watch", WatchAsync);
        faults.Run("names", SilenceNamesAsync);
        AddGoals();
    }

    /// <summary>The replicas must also get the last entry when no further write tells them that they lack it.</summary>
    public override async Task ServeAsync(MajorityProgress majority)
    {
        await majority.RequireAnswersAsync("fanout.no-progress", "a writer", () => Acknowledged);
        await CatchUpDuringWritesAsync(_followers, findProblem => majority.UntilAsync(NoConvergence, findProblem));
        Action reconnect = Run.CutOffWriters();
        await majority.UntilAsync(
            NoConvergence,
            () => _followers.Find(one => one.AppliedIndex < _checker.Newest) is { } behind
                ? $"{behind.Machine.Name} lacks entry {_checker.Newest} while nobody writes" : null);
        reconnect();
    }

    /// <summary>A read replica that stays faulty must keep neither the writers from writing nor the others from catching up.</summary>
    private Task CatchUpAsync()
    {
        Machine[] faulty = _plan.Outage is null ? [] : [_followers[_plan.OutageOrdinal % _followers.Count].Machine];
        return Run.CheckDespiteAsync(_plan.Outage, faulty, async () =>
        {
            await Run.WaitForProgressAsync(() => Acknowledged, "fanout.no-progress");
            await CatchUpDuringWritesAsync(
                _followers.FindAll(one => !faulty.Contains(one.Machine)),
                findProblem => Run.WaitUntilAsync(() => findProblem() is null, NoConvergence, () => findProblem()!));
        });
    }

    private async Task ReplaceClusterAsync()
    {
        if (_plan.ReplacesCluster)
        {
            Machine machine = Run.Programs.AddMachine("replaced");
            machine.Boot(new ReplacedCluster(machine).RunAsync);
            await Run.WaitUntilAsync(
                () => !machine.IsOn, "fanout.no-progress", static () => "a cluster that replaces another accepts no writes");
        }
    }

    /// <summary>A replica must get the entries that were written during its state transfer, although the writers never pause.</summary>
    private async Task CatchUpDuringWritesAsync(List<FanoutFollower> followers, Func<Func<string?>, Task> waitWhile)
    {
        ulong newest = _checker.Newest;
        foreach (FanoutFollower follower in followers)
        {
            int before = follower.StatesInstalled;
            bool Repeats() => follower.StatesInstalled - before > StatesMax;
            string lag = $"{follower.Machine.Name} does not catch up while the writers continue";
            var watch = new ProgressWatch(World, NoConvergence, StallMax, () => lag);
            await waitWhile(() =>
            {
                watch.Observe(isHealthy: true, ActivityOf(follower));
                return follower.AppliedIndex >= Math.Max(newest, follower.NewestAtInstall) || Repeats() ? null : lag;
            });
            if (Repeats())
            {
                World.Fail(
                    ViolationClass.Liveness,
                    "fanout.repeats-transfers",
                    $"{follower.Machine.Name} has installed {follower.StatesInstalled - before} states in a row without catching up",
                    "a member keeps the entries after a state that it sends, until the replica has fetched them.");
            }
        }
    }

    public override async Task QuiesceAsync()
    {
        await CatchUpAsync();

        // Once one writer has stopped, there are enough sessions for the others.
        bool lacksSession = Restrictions.WorkableLimits.AppliesIf(_plan.EvictsSessions && _writers.Count > 1, World);
        CounterWriter[] staying = [.. _writers.SkipLast(lacksSession ? 1 : 0)];
        await Run.Programs.EndAsync(Writers.Skip(staying.Length), Run.Plan.StopLimit);
        await Run.WaitForProgressAsync(() => staying.Select(static writer => writer.Acknowledged), "fanout.no-progress");
        await Run.Programs.EndAsync(Writers, Run.Plan.StopLimit);
    }

    public override async Task AuditAsync()
    {
        await (_stranger?.Machine.StopAsync(Run.Plan.StopLimit) ?? Task.CompletedTask);
        await (_foreigner?.Machine.StopAsync(Run.Plan.StopLimit) ?? Task.CompletedTask);
    }

    /// <summary>The silence lasts until all faults heal.</summary>
    private async Task SilenceNamesAsync(CancellationToken cancellationToken)
    {
        if (Run.Plan.Network.ResolvesNames && _plan.NamesSilentFrom > TimeSpan.Zero)
        {
            await Run.Platform.Clock.DelayAsync(_plan.NamesSilentFrom, cancellationToken);
            World.Network.Names.Latency = Timeout.InfiniteTimeSpan;
        }
    }

    /// <summary>Checks that no replica reports to a publisher an index that it has not applied, such as that of a dropped entry.</summary>
    private async Task WatchAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await Run.Platform.Clock.DelayAsync(PollInterval, cancellationToken);
            foreach ((string member, PublisherComponent component) in _publishers)
            {
                foreach (ReplicaStanding standing in component.Publisher.Status.Replicas)
                {
                    ulong? applied = _followers.Find(follower => follower.Machine.Name == standing.Name)?.HighestIndex;
                    if (standing.AppliedIndex > applied)
                    {
                        World.Fail(
                            ViolationClass.Safety,
                            "fanout.claimed-more-than-applied",
                            $"{standing.Name} reported entry {standing.AppliedIndex} to {member}, but has only applied "
                                + $"{applied}");
                    }
                }
            }
        }
    }

    public override async Task CheckAsync()
    {
        Task RequireAsync(Func<FanoutFollower, bool> holds, string check, Func<string> problem) =>
            Run.WaitForAllAsync(() => _followers.Where(one => !holds(one)).Select(static one => one.Machine), check, problem);

        await RequireAsync(one => one.AppliedIndex >= _checker.Newest, NoConvergence, () => $"entry {_checker.Newest} is not applied");
        await RequireAsync(
            static one => one.Replica?.Status.Health == ReplicaHealth.Healthy, "fanout.not-healthy",
            static () => "a read replica that has caught up is not healthy");
        await RequireAsync(
            one => one.Answers.Count == _histories.Count && one.Answers.All(answer => answer.At >= _checker.Newest), "fanout.no-answer",
            static () => "a read replica does not answer from the newest entry");
        foreach (FanoutFollower follower in _followers)
        {
            for (int i = 0; i < _histories.Count; i++)
            {
                _histories[i].Audit(follower.Machine.Name, follower.Answers[i].Value);
            }
        }

        await ReplaceClusterAsync();
    }

    private void AddGoals()
    {
        foreach ((int at, CounterWriter writer) in _writers.Index())
        {
            Run.AddGoal(
                "fanout.no-progress", $"{writer.Machine.Name} receives no acknowledgements",
                () => Acknowledged.ElementAt(_plan.EvictsSessions ? 0 : at), () => Run.CanServe(writer.Machine));
        }

        World.Trace.Triggers.Listen("fanout.state-send.step", () => _chunksSent++, [.. Cluster.Nodes.Select(static node => node.Machine)]);
        foreach (FanoutFollower follower in _followers)
        {
            string problem = $"{follower.Machine.Name} applies none of the entries that it lacks";
            bool Lags() => follower.AppliedIndex < _checker.Newest && Run.CanServe(follower.Machine);
            Run.AddGoal(NoConvergence, problem, () => (long)follower.AppliedIndex, Lags);
            Run.AddGoal(NoConvergence, problem, () => ActivityOf(follower), Lags, StallMax);
        }
    }

    // Any transfer of a state counts, because a replica may have to wait for that of another.
    private long ActivityOf(FanoutFollower follower) => (long)follower.AppliedIndex + _chunksSent;

    private PublisherOptions PublisherOptionsOf(ClusterNode node)
    {
        var centre = new NetworkAddress(ReplicaName(_plan.Replicas), _plan.CentreIsBlocked ? ClosedPort : CentrePort);
        return PublisherComponent.OptionsOf(node.Machine.Name, Cluster) with
        {
            DataCentres = _plan.OtherCentre ? [centre] : [],
            AcceptsForwardedWrites = !_plan.FirstRefusesForwards || node != Cluster.Nodes[0]
                || Restrictions.WorkableLimits.AppliesIf(Run.Plan is { Nodes: < 3 } or { Operator.Changes.Count: > 0 }, World),
            BeatInterval = _plan.ReportInterval,
            Health = new HealthOptions
            {
                LagMax = _plan.ReportInterval * 6,
                IndexesBehindMax = _plan.IndexesBehindMax,
                ReportLimit = _plan.ReportInterval * 3,
                SilenceLimit = _plan.ReportInterval * 8,
                ReplicasMax = _plan.Limits.ReplicasMax,
            },
            HighWaterMark = _plan.Mark,
            QueueMax = _plan.QueueMax,
            CatchUpBytes = _plan.CatchUpBytes,
            ChunkBytes = _plan.ChunkBytes,
            TransfersMax = _plan.Limits.TransfersMax,
            TransferIdleLimit = _plan.Limits.TransferIdleLimit,
            RequestsMax = _plan.Limits.RequestsMax,
            ForwardersMax = _plan.Limits.ForwardersMax,
            ForwardsMax = _plan.Limits.ForwardsMax,
            Cluster = Cluster.ClientOfServer with { OperationLimit = _plan.Limits.SubmitLimit },
        };
    }

    /// <summary>Each member's name first resolves to a machine that is down or does not listen, and then to the member.</summary>
    private void AddNames()
    {
        if (Run.Plan.Network.ResolvesNames)
        {
            Run.Programs.AddMachine(GoneName);
            foreach (string host in Hosts)
            {
                string first = _plan.FirstHostRefuses ? ReplicaName(1) : GoneName;
                World.Network.Names.Set($"{host}.test", first, host);
            }
        }
    }

    private ImmutableArray<FanoutSource> Sources(bool connects)
    {
        IEnumerable<string> hosts = Hosts.Select(host => Run.Plan.Network.ResolvesNames ? $"{host}.test" : host);
        hosts = _plan.Stranger ? hosts.Append(StrangerName) : hosts;
        hosts = _plan.Foreigner && connects ? hosts.Append(ForeignerName) : hosts;
        return [.. hosts.Select(PublisherComponent.Source)];
    }

    private void AddFollowers()
    {
        for (int number = 1; number <= _plan.Replicas; number++)
        {
            string name = ReplicaName(number);
            bool binds = _plan.OtherCentre && number == _plan.Replicas;
            ReadReplicaOptions options = PublisherComponent.FollowerOf(name, Cluster) with
            {
                Sources = Sources(connects: !binds),
                BindAddress = binds ? new NetworkAddress(name, CentrePort) : null,
                ReportInterval = _plan.ReportInterval,
                RequestLimit = _plan.ReportInterval * 2,
                SilenceLimit = _plan.ReportInterval * 5,
                HighWaterMark = _plan.Mark,
                InboxMax = _plan.InboxMax,
                PendingEntriesMax = _plan.PendingMax,
                PendingBytesMax = _plan.Limits.PendingBytesMax,
                CatchUpBytes = _plan.Limits.RequestedBytes,
                FailuresMax = _plan.Limits.FailuresMax,
            };
            var machine = Run.Programs.AddServer(name, Run.Plan.Disk);
            _followers.Add(Run.Programs.Add(new FanoutFollower(World, machine, options, _checker, _histories)));
        }
    }

    private void AddWriters()
    {
        ImmutableArray<ForwardingTarget> targets = [.. Hosts.Select(PublisherComponent.Target)];
        for (int number = 1; number <= _plan.Forwarders; number++)
        {
            string name = $"f{number}";
            AddWriter(name, null, new ForwardingOptions
            {
                Name = name,
                Targets = targets,
                ReplyLimit = _plan.ReplyLimit,
                OperationLimit = _plan.Limits.OperationLimit,
                OperationsMax = _plan.Limits.OperationsMax,
            });
        }

        for (int number = 1; number <= _plan.Writers; number++)
        {
            AddWriter($"w{number}", Cluster.ClientOfServer with { OperationLimit = TimeSpan.FromSeconds(10) }, null);
        }
    }

    private void AddWriter(string name, ClientOptions? client, ForwardingOptions? forwarding)
    {
        WriterHistory[] histories = forwarding is not null && _plan.SharesForwarders
            ? [new(World, name), new(World, $"{name}, second writer")] : [new(World, name)];
        _histories.AddRange(histories);
        _writers.Add(Run.Programs.Add(new CounterWriter(World, Run.Programs.AddMachine(name), Run, client, forwarding, histories)));
    }

    private static string ReplicaName(int number) => $"r{number}";
}
