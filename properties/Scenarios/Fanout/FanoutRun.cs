// One run of the fan-out scenario: writers write, some by forwarding, while the fault script runs. Once everything has healed, every member
// and read replica must reach the newest entry with the same digest, and every replica must be healthy again.

using System.Collections.Immutable;
using SimGraph.Replication.Client;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Fanout.Forwarding;
using SimGraph.Replication.Fanout.Health;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Fanout;

internal sealed class FanoutRun : SupervisedRun
{
    private const string StrangerName = "newer";
    private const string ForeignerName = "foreign";
    private const string GoneName = "gone";
    private const int CentrePort = 9190;
    private const int ClosedPort = 9191;

    // The end of the faults and the start of an outage can each make one transfer useless.
    private const int StatesMax = 3;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly FanoutPlan _plan;
    private readonly FixedCluster _cluster;
    private readonly FanoutChecker _checker;
    private readonly List<FanoutMember> _members = [];
    private readonly List<FanoutFollower> _followers = [];
    private readonly List<FanoutWriter> _writers = [];
    private readonly List<WriterHistory> _histories = [];
    private readonly FanoutStranger? _stranger;
    private readonly FanoutForeigner? _foreigner;
    private readonly TimeSpan _nameLatency;
    private FanoutFollower? _late;

    public FanoutRun(World world, IPlatform harness, FanoutPlan plan)
        : base(world, harness, plan, plan.Disk)
    {
        _plan = plan;
        StateMachineOptions state = plan.EvictsSessions ? new() { SessionsMax = Math.Max(1, plan.Writers + plan.Forwarders - 1) } : new();
        _cluster = new FixedCluster(plan.Members, plan.FlushEntries)
        {
            State = state with { Tree = StallFaults.Tighten(state.Tree, plan.StallLimit) },
        };
        _checker = new FanoutChecker(world);
        _nameLatency = world.Network.Names.Latency;
        AddMembers();
        AddNames();
        AddFollowers();
        AddWriters();
        AddGoals();
        _stranger = plan.Stranger ? new FanoutStranger(AddMachine(StrangerName), _followers) : null;
        _foreigner = plan.Foreigner ? new FanoutForeigner(AddMachine(ForeignerName)) : null;
        world.DescribeState = () =>
        [
            .. _members.Select(static member => StateOf(member.Machine, "member", member.State?.AppliedIndex ?? 0)),
            .. _followers.Select(static follower => StateOf(follower.Machine, "read replica", follower.AppliedIndex)),
        ];

        static string StateOf(Machine machine, string role, ulong applied) =>
            $"{machine.Name}: {role}, {(machine.IsOn ? $"applied up to entry {applied}" : "down")}";
    }

    public override void Boot(Machine machine)
    {
        if (machine != _late?.Machine)
        {
            base.Boot(machine);
        }
    }

    protected override void Start(TaskScope faults)
    {
        _late = _plan.LateReplicaAt > TimeSpan.Zero ? _followers[^1] : null;
        _stranger?.Boot();
        _foreigner?.Boot();
        base.Start(faults);
        if (_late is { } late)
        {
            faults.Run("late-replica", async cancellationToken =>
            {
                await Harness.Clock.DelayAsync(_plan.LateReplicaAt, cancellationToken);
                _late = null;
                late.Boot();
            });
        }

        faults.Run("watch", WatchAsync);
        faults.Run("names", SilenceNamesAsync);
    }

    protected override void Heal()
    {
        _late = null;
        World.Network.Names.Latency = _nameLatency;
        base.Heal();
    }

    protected override string Describe() =>
        string.Join(
            " | ", [.. _members.Select(static member => member.Describe()), .. _followers.Select(static follower => follower.Describe())]);

    protected override async Task RecoverAsync()
    {
        await UntilAsync(
            () => _members.TrueForAll(static member => ElectionRule.HasFullVote(member.Node)), "fanout.no-progress",
            static () => "a member does not start, or no leader repairs its torn log");
        Machine[] spare =
        [
            .. _members.Where(_ => _members.Count > 2).Select(static member => member.Machine),
            .. _followers.Select(static follower => follower.Machine),
        ];
        Machine[] faulty = _plan.Outage?.Among(spare) ?? [];
        await DespiteAsync(_plan.Outage?.Faults, faulty, async () =>
        {
            await CatchUpDuringWritesAsync([.. _followers.Where(follower => !faulty.Contains(follower.Machine))]);
            await EndWritersAsync();
            await CatchUpAsync(except: faulty.FirstOrDefault());
        });
        await ConvergeAsync();
        await RequireNothingRetainedAsync(LongLivedData.Among(Machines), LongLivedData.Timeout);
        if (_plan.ReplacesCluster)
        {
            Machine machine = AddMachine("replaced");
            machine.Boot(new ReplacedCluster(machine).RunAsync);
            await UntilAsync(() => !machine.IsOn, "fanout.no-progress", static () => "a cluster that replaces another accepts no writes");
        }
    }

    /// <summary>A replica must get the entries that were written during its state transfer, although the writers never pause.</summary>
    private async Task CatchUpDuringWritesAsync(FanoutFollower[] followers)
    {
        ulong newest = _checker.Newest;
        foreach (FanoutFollower follower in followers)
        {
            int before = follower.StatesInstalled;
            bool Repeats() => follower.StatesInstalled - before > StatesMax;
            await UntilAsync(
                () => follower.AppliedIndex >= Math.Max(newest, follower.NewestAtInstall) || Repeats(),
                "fanout.no-convergence",
                () => $"{follower.Machine.Name} does not catch up while the writers continue");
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

    private async Task EndWritersAsync()
    {
        // With too few sessions, fast writers may evict a slow writer's session before each of its writes, so one writer is stopped.
        bool leaves = _plan.EvictsSessions && _writers.Count > 1;
        await (leaves ? _writers[^1].Machine.StopAsync(Times.Stop) : Task.CompletedTask);
        await ProgressAsync(
            () => _writers.SkipLast(leaves ? 1 : 0).Select(static writer => writer.Acknowledged), "fanout.no-progress");
        foreach (FanoutWriter writer in _writers)
        {
            await writer.Machine.StopAsync(Times.Stop);
        }
    }

    protected override async Task CheckAsync()
    {
        await (_stranger?.Machine.StopAsync(Times.Stop) ?? Task.CompletedTask);
        await (_foreigner?.Machine.StopAsync(Times.Stop) ?? Task.CompletedTask);
    }

    private async Task SilenceNamesAsync(CancellationToken cancellationToken)
    {
        if (_plan.Network.ResolvesNames && _plan.NamesSilentFrom > TimeSpan.Zero)
        {
            await Harness.Clock.DelayAsync(_plan.NamesSilentFrom, cancellationToken);
            World.Network.Names.Latency = Timeout.InfiniteTimeSpan;
        }
    }

    /// <summary>Checks that no replica reports to a publisher an index that it has not applied, such as that of a dropped entry.</summary>
    private async Task WatchAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await Harness.Clock.DelayAsync(PollInterval, cancellationToken);
            foreach (FanoutMember member in _members)
            {
                foreach (ReplicaStanding standing in member.Publisher?.Status.Replicas ?? [])
                {
                    ulong applied = _followers.Find(follower => follower.Machine.Name == standing.Name)!.HighestIndex;
                    if (standing.AppliedIndex > applied)
                    {
                        World.Fail(
                            ViolationClass.Safety,
                            "fanout.claimed-more-than-applied",
                            $"{standing.Name} reported entry {standing.AppliedIndex} to {member.Machine.Name}, but has only applied "
                                + $"{applied}");
                    }
                }
            }
        }
    }

    private Task CatchUpAsync(Machine? except) => UntilAsync(
        () => _members.TrueForAll(member => member.Machine == except || member.State?.AppliedIndex >= _checker.Newest)
            && _followers.TrueForAll(follower => follower.Machine == except || follower.AppliedIndex >= _checker.Newest),
        "fanout.no-convergence",
        () => $"entry {_checker.Newest} is not applied everywhere");

    private async Task ConvergeAsync()
    {
        await CatchUpAsync(except: null);
        await UntilAsync(
            () => _followers.TrueForAll(follower => follower.Replica?.Status.Health == ReplicaHealth.Healthy),
            "fanout.not-healthy",
            () => "a read replica that has caught up is not healthy");
        await UntilAsync(
            () => _followers.TrueForAll(
                follower => follower.Answers.Count == _histories.Count && follower.Answers.All(answer => answer.At >= _checker.Newest)),
            "fanout.no-answer",
            () => "a read replica does not answer from the newest entry");
        foreach (FanoutFollower follower in _followers)
        {
            for (int i = 0; i < _histories.Count; i++)
            {
                _histories[i].Audit(follower.Machine.Name, follower.Answers[i].Value);
            }
        }
    }

    private void AddGoals()
    {
        Machine[] members = [.. _members.Select(static member => member.Machine)];
        foreach (FanoutWriter writer in _writers)
        {
            // With too few sessions, only some writer must succeed.
            RequireProgress(new ProgressGoal(
                "fanout.no-progress", $"{writer.Machine.Name} receives no acknowledgements",
                () => _plan.EvictsSessions ? _writers.Sum(static any => any.Acknowledged) : writer.Acknowledged,
                () => Health.HasGroup(writer.Machine, members, CanElect)));
        }

        foreach (FanoutFollower follower in _followers)
        {
            RequireProgress(new ProgressGoal(
                "fanout.no-convergence", $"{follower.Machine.Name} applies none of the entries that it lacks",
                () => (long)follower.AppliedIndex,
                () => follower.AppliedIndex < _checker.Newest && Health.HasGroup(follower.Machine, members, CanElect)));
        }
    }

    private bool CanElect(IEnumerable<Machine> group) =>
        ElectionRule.CanElect([.. _members.Where(member => group.Contains(member.Machine)).Select(static one => one.Node)], _members.Count);

    private void AddMembers()
    {
        var centre = new NetworkAddress(ReplicaName(_plan.Replicas), _plan.CentreIsBlocked ? ClosedPort : CentrePort);
        foreach (string host in _cluster.Hosts)
        {
            PublisherOptions publishing = _cluster.Publisher(host) with
            {
                DataCentres = _plan.OtherCentre ? [centre] : [],
                AcceptsForwardedWrites = !_plan.FirstRefusesForwards || _plan.Members < 3 || _members.Count > 0,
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
            };
            _members.Add(Add(new FanoutMember(AddServer(host), _cluster.Member(host), publishing, _checker)));
        }
    }

    /// <summary>Each member's name first resolves to a machine that is down or does not listen, and then to the member.</summary>
    private void AddNames()
    {
        if (_plan.Network.ResolvesNames)
        {
            AddMachine(GoneName);
            foreach (FanoutMember member in _members)
            {
                string first = _plan.FirstHostRefuses ? ReplicaName(1) : GoneName;
                World.Network.Names.Set($"{member.Machine.Name}.test", first, member.Machine.Name);
            }
        }
    }

    private ImmutableArray<FanoutSource> Sources(bool connects)
    {
        IEnumerable<string> hosts = _cluster.Hosts.Select(host => _plan.Network.ResolvesNames ? $"{host}.test" : host);
        hosts = _plan.Stranger ? hosts.Append(StrangerName) : hosts;
        hosts = _plan.Foreigner && connects ? hosts.Append(ForeignerName) : hosts;
        return [.. hosts.Select(FixedCluster.Source)];
    }

    private void AddFollowers()
    {
        for (int number = 1; number <= _plan.Replicas; number++)
        {
            string name = ReplicaName(number);
            bool binds = _plan.OtherCentre && number == _plan.Replicas;
            ReadReplicaOptions options = _cluster.ReadReplica(name) with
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
            _followers.Add(Add(new FanoutFollower(World, AddServer(name), options, _checker, _histories)));
        }
    }

    private void AddWriters()
    {
        ImmutableArray<ForwardingTarget> targets = [.. _cluster.Hosts.Select(FixedCluster.Target)];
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
            AddWriter($"c{number}", _cluster.Client() with { OperationLimit = TimeSpan.FromSeconds(10) }, null);
        }
    }

    private void AddWriter(string name, ClientOptions? client, ForwardingOptions? forwarding)
    {
        WriterHistory[] histories = forwarding is not null && _plan.SharesForwarders
            ? [new(World, name), new(World, $"{name}, second writer")] : [new(World, name)];
        _histories.AddRange(histories);
        _writers.Add(Add(new FanoutWriter(World, AddMachine(name), _plan, client, forwarding, histories)));
    }

    private Machine AddMachine(string name) => World.AddMachine(name, StrictMachines.Options);

    private static string ReplicaName(int number) => $"r{number}";
}
