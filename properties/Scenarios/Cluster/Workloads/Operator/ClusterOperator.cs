// A program on its own machine that changes the cluster through the administrator's client. It destroys a disk only while the other nodes
// can continue without it, but it also asks for changes that would lose the quorum. It repeats requests whose outcome is unknown.

using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Properties.Cluster.Workloads.Operator;

internal sealed class ClusterOperator(World world, Machine machine, ClusterPlan plan, ClusterUnderTest cluster)
{
    private const int SingleCommandOrdinalMin = 420;
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(200);
    private readonly TimeSpan _start = world.Now;
    private readonly KeptQuorum _quorum = new(world, cluster);
    private int _sparesUsed;
    private NodeId? _previous;

    public Machine Machine => machine;

    /// <summary>Why the last attempt to promote a learner failed.</summary>
    public string LastRefusal { get; private set; } = "nothing";

    public async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        var administrator = new CheckedAdministrator(world, platform, plan, cluster, _quorum);
        CheckedAdministrator reader = plan.Operator.SharesAdministrator ? administrator : new(world, platform, plan, cluster, _quorum);
        await using var watching = new TaskScope(platform.Tasks, "watching");
        watching.Run("describe", token => WatchAsync(platform, reader, token));
        try
        {
            foreach (PlannedChange change in plan.Operator.Changes)
            {
                TimeSpan wait = _start + change.At - world.Now;
                if (wait > TimeSpan.Zero)
                {
                    await platform.Clock.DelayAsync(wait, stop);
                }

                await (change.Kind == ChangeKind.Return
                    ? ReturnAsync(platform, change, stop) : PlayAsync(platform, administrator, change, stop));
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The end of the safety phase.
        }

        await watching.StopAsync();
        await reader.StopAsync();
        await administrator.StopAsync();
    }

    /// <summary>Promotes every live learner, and retries until that succeeds.</summary>
    public async Task PromoteAllAsync(IPlatform platform, CancellationToken stop)
    {
        var administrator = new CheckedAdministrator(world, platform, plan, cluster, _quorum);
        while (!stop.IsCancellationRequested)
        {
            try
            {
                Membership members = await administrator.DescribeAsync(stop);
                if (WithoutDisk is { } renewed)
                {
                    await RenewAsync(administrator, members, renewed, change: null, stop);
                    continue;
                }

                await ReportMoveAsync(platform, administrator, stop);
                Member? learner = members.Voters.Length < Membership.VotersMax
                    ? members.Learners.FirstOrDefault(member => !NodeOf(member).IsGone) : null;
                if (learner is null)
                {
                    break;
                }

                await administrator.PromoteAsync(learner.Id, stop);
                Done("promoted at last", learner);
            }
            catch (Exception exception) when (exception is TimeoutException or RequestRefusedException)
            {
                LastRefusal = exception.Message;
                await platform.Clock.DelayAsync(RetryPause, Uninterrupted.Token);
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                break;
            }
        }

        await administrator.StopAsync();
    }

    /// <summary>
    /// A second client only reads the membership, so it stays connected to a former leader while the first client makes changes.
    /// </summary>
    private async Task WatchAsync(IPlatform platform, CheckedAdministrator reader, CancellationToken stop)
    {
        while (true)
        {
            await platform.Clock.DelayAsync(plan.ElectionTimeout / (plan.Operator.PollsMembers ? 20 : 2), stop);
            try
            {
                await reader.DescribeAsync(stop);
            }
            catch (Exception exception) when (exception is TimeoutException or RequestRefusedException)
            {
                world.Count("operator.failures");
            }
        }
    }

    /// <summary>As in a rolling restart, the next change waits until the member has caught up, unless this one is mistaken.</summary>
    private async Task ReturnAsync(IPlatform platform, PlannedChange change, CancellationToken stop)
    {
        if (Absent is not { } node)
        {
            return;
        }

        node.IsAbsent = false;
        if (change.IsMistaken)
        {
            return;
        }

        ulong missed = cluster.Commits.Newest;
        while (cluster.Members.Contains(node) && cluster.Commits.AppliedBy(node.Id) < missed)
        {
            await platform.Clock.DelayAsync(RetryPause, stop);
        }

        platform.Probes.Sometimes(cluster.Members.Contains(node), ClusterProbes.AbsentReturned);
    }

    private async Task PlayAsync(IPlatform platform, CheckedAdministrator administrator, PlannedChange change, CancellationToken stop)
    {
        try
        {
            Membership members = await administrator.BeginAsync(change, stop);
            await NameWrongVoterAsync(platform, administrator, members, change, stop);
            if (Repairs(change) && members.Voters.FirstOrDefault(voter => NodeOf(voter).IsGone) is { } dead)
            {
                await administrator.RemoveAsync(dead.Id, force: change.Ordinal % 2 == 0, stop);
                Done("removed the dead", dead);
            }
            else if (Repairs(change) && WithoutDisk is { } renewed)
            {
                await RenewAsync(administrator, members, renewed, change, stop);
            }
            else if (Moving is null && change is { Kind: ChangeKind.Move, IsMistaken: true })
            {
                await MoveToWrongAddressAsync(administrator, members, change, stop);
                return;
            }
            else if (!Restrictions.KnownAddresses.AppliesIf(Moving is not null, world))
            {
                await ChangeAsync(platform, administrator, await SettleAsync(administrator, members, change, stop), change, stop);
            }

            await ReportMoveAsync(platform, administrator, stop);
        }
        catch (Exception exception) when (exception is TimeoutException or RequestRefusedException)
        {
            // The next change starts from the membership that the cluster reports then.
            bool keptQuorum = exception.Message.Contains("lose the quorum", StringComparison.Ordinal);
            platform.Probes.Sometimes(keptQuorum, ClusterProbes.MistakeRefused);
            world.Count("operator.failures");
        }
    }

    private async Task ChangeAsync(
        IPlatform platform, CheckedAdministrator administrator, Membership members, PlannedChange change, CancellationToken stop)
    {
        Member[] present = [.. members.Voters.Where(voter => NodeOf(voter) is { IsAbsent: false, IsGone: false, LostFolder: 0 })];
        Member[] choices = change.Kind == ChangeKind.Remove || present.Length == 0 ? [.. members.Voters] : present;
        Member chosen = Array.Find(choices, voter => change.IsFollowUp && voter.Id == _previous)
            ?? choices[change.Ordinal % choices.Length];
        ClusterNode node = NodeOf(chosen);
        bool isDispensable = present.Count(static voter => voter.Incarnation != 0) - 1 > members.Voters.Length / 2;
        switch (change.Kind)
        {
            case ChangeKind.Grow:
                await GrowAsync(administrator, members, change, stop);
                break;
            case ChangeKind.Replace when !Restrictions.LastCopy.AppliesIf(!isDispensable, world) && MayDestroy(node, present, members):
                node.Lose();
                await NameWrongVoterAsync(platform, administrator, members, change, stop);
                await administrator.RemoveAsync(chosen.Id, stop);
                Done("removed the dead", chosen);
                await GrowAsync(administrator, members, change, stop);
                break;
            case ChangeKind.ReplaceDisk or ChangeKind.MoveToNewDisk
                when !Restrictions.LastCopy.AppliesIf(!isDispensable, world) && MayLoseDisk(chosen):
                node.LoseDisk(chosen.Incarnation);
                MoveIf(change.Kind == ChangeKind.MoveToNewDisk, node);
                await NameWrongVoterAsync(platform, administrator, members, change, stop);
                await (Repairs(change) ? RenewAsync(administrator, members, node, change, stop)
                    : ChangeAsync(platform, administrator, members, change with { Kind = ChangeKind.ReplaceDisk }, stop));
                break;
            case ChangeKind.Move:
                MoveIf(true, node);
                break;
            case ChangeKind.Leave when change.IsMistaken || (Absent is null && isDispensable):
                node.IsAbsent = true;
                node.Machine.Crash();
                Done("took off", chosen);
                break;
            case ChangeKind.Remove:
                CrashIf(change.IsMistaken, members.Voters.FirstOrDefault(voter => voter.Id != chosen.Id) ?? chosen);
                await administrator.RemoveAsync(chosen.Id, stop);
                Done("removed", chosen);
                break;
            case ChangeKind.RemoveLeader when cluster.Leader is { } leader && members.IsVoter(leader.Id):
                CrashIf(change.IsMistaken, chosen);
                await administrator.RemoveAsync(leader.Id, stop);
                Done("removed the leader", members.Find(leader.Id)!);
                break;
            case ChangeKind.Transfer:
                await administrator.TransferAsync(chosen.Id, stop);
                Done("made leader", chosen);
                break;
            case ChangeKind.NameUnknownNode:
                await administrator.NameUnknownNodeAsync(change.Ordinal, stop);
                break;
            default:
                break;
        }
    }

    /// <summary>While a voter is lost, a mistaken change first removes or replaces another one.</summary>
    private async Task NameWrongVoterAsync(
        IPlatform platform, CheckedAdministrator administrator, Membership members, PlannedChange change, CancellationToken stop)
    {
        ClusterNode[] healthy = [.. members.Voters.Select(NodeOf).Where(static node => node is { IsGone: false, LostFolder: 0 })];
        if (!change.IsMistaken || healthy.Length == members.Voters.Length || healthy.Length == 0)
        {
            return;
        }

        ClusterNode wrong = healthy[change.Ordinal % healthy.Length];
        try
        {
            await (change.Ordinal >= SingleCommandOrdinalMin
                ? administrator.ReplaceAsync(wrong, members, stop) : administrator.RemoveAsync(wrong.Id, stop));
            Done("named the wrong voter", members.Find(wrong.Id)!);
        }
        catch (RequestRefusedException)
        {
            platform.Probes.Reachable(ClusterProbes.MistakeRefused);
        }
    }

    /// <summary>Names a port on which nothing listens, or the address of another node. The next change corrects it.</summary>
    private async Task MoveToWrongAddressAsync(
        CheckedAdministrator administrator, Membership members, PlannedChange change, CancellationToken stop)
    {
        Member chosen = members.Voters[change.Ordinal % members.Voters.Length];
        ClusterNode node = NodeOf(chosen);
        ClusterNode other = cluster.Nodes[chosen.Id.Value % cluster.Nodes.Count];
        node.HasUnreportedMove = true;
        await administrator.MoveAsync(node.Id, change.Ordinal % 2 == 0 ? node.Address with { Port = 1 } : other.Address, stop);
        Done("moved to a wrong address", chosen);
    }

    /// <summary>Before it takes a machine away, the operator must know the voters. A change without effect cancels open requests.</summary>
    private async Task<Membership> SettleAsync(
        CheckedAdministrator administrator, Membership members, PlannedChange change, CancellationToken stop)
    {
        bool takesMachine = change.Kind is ChangeKind.Replace or ChangeKind.ReplaceDisk or ChangeKind.MoveToNewDisk or ChangeKind.Leave;
        return Restrictions.SettledMembership.AppliesIf(takesMachine && administrator.HasOpenChange, world)
            ? await administrator.PromoteAsync(members.Voters[0].Id, stop) : members;
    }

    /// <summary>A third of the changes repair no lost voter. If they lose a disk, they continue until a bare quorum is left.</summary>
    private static bool Repairs(PlannedChange change) => change.Ordinal / 8 % 3 != 2;

    private void CrashIf(bool condition, Member member)
    {
        if (condition)
        {
            NodeOf(member).Machine.Crash();
        }
    }

    /// <summary>A node alternates between two ports. With discovery, nodes move by themselves.</summary>
    private void MoveIf(bool condition, ClusterNode node)
    {
        if (condition && node.Relocate is null)
        {
            NetworkAddress first = ClusterUnderTest.AddressOf(node.Id.Value);
            node.MoveTo(node.Address == first ? first with { Port = ClusterUnderTest.MovedPort } : first);
        }

        node.HasUnreportedMove |= condition;
    }

    private async Task ReportMoveAsync(IPlatform platform, CheckedAdministrator administrator, CancellationToken stop)
    {
        if (Moving is { } node)
        {
            if (cluster.Members.Contains(node))
            {
                Done("moved", (await administrator.MoveAsync(node.Id, node.Options.AdvertisedAddress!.Value, stop)).Find(node.Id)!);
                platform.Probes.Reachable(ClusterProbes.MemberMoved);
            }

            node.HasUnreportedMove = false;
        }
    }

    private ClusterNode? Absent => cluster.Nodes.FirstOrDefault(static node => node.IsAbsent);

    /// <summary>The node whose move is not committed yet. There is at most one, so that it can reach the others.</summary>
    private ClusterNode? Moving => cluster.Nodes.FirstOrDefault(static node => node.HasUnreportedMove);

    /// <summary>A node that has lost its disk and is not replaced yet.</summary>
    private ClusterNode? WithoutDisk => cluster.Nodes.FirstOrDefault(static node => node.LostFolder != 0);

    private bool MayLoseDisk(Member victim) => !Restrictions.UnrecordedFolder.AppliesIf(victim.Incarnation == 0, world);

    private bool MayDestroy(ClusterNode victim, Member[] present, Membership members) => !Restrictions.NeededFounder.AppliesIf(
        cluster.NeedsAbsentFounder([.. present.Select(NodeOf).Where(node => node != victim)], members.Voters.Length), world);

    /// <summary>
    /// Replaces a node that has lost its disk, and resumes an earlier attempt that was interrupted. Half of the planned changes use the
    /// single command. It starts again after each timeout, so the last attempt, which must succeed, proceeds step by step.
    /// </summary>
    private async Task RenewAsync(
        CheckedAdministrator administrator, Membership members, ClusterNode renewed, PlannedChange? change, CancellationToken stop)
    {
        if (change is { Ordinal: >= SingleCommandOrdinalMin })
        {
            members = await administrator.ReplaceAsync(renewed, members, stop);
        }
        else
        {
            if (members.Find(renewed.Id) is { } former && former.Incarnation == renewed.LostFolder)
            {
                members = await administrator.RemoveAsync(renewed.Id, stop);
            }

            if (!members.Contains(renewed.Id))
            {
                await administrator.AddAsync(renewed, stop);
            }

            members = await administrator.PromoteAsync(renewed.Id, stop);
        }

        renewed.Replaced();
        Done("replaced the disk", members.Find(renewed.Id)!);
    }

    /// <summary>Promotes a waiting learner, or else adds and promotes the next spare.</summary>
    private async Task GrowAsync(CheckedAdministrator administrator, Membership members, PlannedChange change, CancellationToken stop)
    {
        Member? learner = members.Learners.FirstOrDefault();
        if (learner is null && _sparesUsed < cluster.Spares.Count)
        {
            ClusterNode spare = cluster.Spares[_sparesUsed++];
            spare.IsHeldDown = false;
            if (!spare.Machine.IsOn)
            {
                spare.Boot();
            }

            learner = (await administrator.AddAsync(spare, stop)).Find(spare.Id);
        }

        if (learner is not null)
        {
            CrashIf(change.IsMistaken, learner);
            await administrator.PromoteAsync(learner.Id, stop);
            Done("promoted", learner);
        }
    }

    private ClusterNode NodeOf(Member member) => cluster.Nodes[member.Id.Value - 1];

    private void Done(string what, Member member)
    {
        _previous = member.Id;
        world.Count($"operator.{what.Replace(' ', '-')}");
        world.Trace.Emit(TraceKind.Client, machine, member.Id.Value, 0, world.Trace.IsRecording ? $"{what}: n{member.Id}" : null);
    }
}
