// A program on its own machine that changes the cluster through the administrator's client. It acts responsibly: it destroys a disk only
// while the other nodes can continue without it, and it removes dead members before any other change. It repeats requests whose outcome is
// unknown.

using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Properties.Cluster;

internal sealed class ClusterOperator(World world, Machine machine, ClusterPlan plan, ClusterUnderTest cluster)
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(200);
    private readonly TimeSpan _start = world.Now;
    private int _sparesUsed;

    public Machine Machine => machine;

    /// <summary>Why the last attempt to promote a learner failed.</summary>
    public string LastRefusal { get; private set; } = "nothing";

    public async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        await using var watching = new TaskScope(platform.Tasks, "watching");
        watching.Run("describe", token => WatchAsync(platform, token));
        var administrator = new ClusterAdministrator(platform, cluster.Client);
        try
        {
            foreach (PlannedChange change in plan.Changes)
            {
                TimeSpan wait = _start + change.At - world.Now;
                if (wait > TimeSpan.Zero)
                {
                    await platform.Clock.DelayAsync(wait, stop);
                }

                await PlayAsync(administrator, change, stop);
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The end of the safety phase.
        }

        await administrator.StopAsync();
    }

    /// <summary>Promotes every live learner, and retries until that succeeds.</summary>
    public async Task PromoteAllAsync(IPlatform platform, CancellationToken stop)
    {
        var administrator = new ClusterAdministrator(platform, cluster.Client);
        while (!stop.IsCancellationRequested)
        {
            try
            {
                Membership members = (await CheckAnswerAsync(administrator.DescribeAsync(stop))).Membership;
                if (WithoutDisk is { } renewed)
                {
                    await RenewAsync(administrator, members, renewed, stop);
                    continue;
                }

                Member? learner = members.Voters.Length < Membership.VotersMax
                    ? members.Learners.FirstOrDefault(member => !NodeOf(member).IsGone) : null;
                if (learner is null)
                {
                    break;
                }

                await CheckAnswerAsync(administrator.PromoteAsync(learner.Id, stop));
                Done("promoted at last", learner);
            }
            catch (Exception exception) when (exception is TimeoutException or RequestRefusedException)
            {
                LastRefusal = exception.Message;
                await platform.Clock.DelayAsync(RetryPause, CancellationToken.None);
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
    private async Task WatchAsync(IPlatform platform, CancellationToken stop)
    {
        var administrator = new ClusterAdministrator(platform, cluster.Client);
        try
        {
            while (true)
            {
                await platform.Clock.DelayAsync(plan.ElectionTimeout / 2, stop);
                try
                {
                    await CheckAnswerAsync(administrator.DescribeAsync(stop));
                }
                catch (Exception exception) when (exception is TimeoutException or RequestRefusedException)
                {
                    world.Count("operator.failures");
                }
            }
        }
        finally
        {
            await administrator.StopAsync();
        }
    }

    private async Task PlayAsync(ClusterAdministrator administrator, PlannedChange change, CancellationToken stop)
    {
        try
        {
            Membership members = (await CheckAnswerAsync(administrator.DescribeAsync(stop))).Membership;
            if (members.Voters.FirstOrDefault(voter => NodeOf(voter).IsGone) is { } dead)
            {
                await CheckAnswerAsync(administrator.RemoveAsync(dead.Id, stop));
                Done("removed the dead", dead);
                return;
            }

            if (WithoutDisk is { } renewed)
            {
                await RenewAsync(administrator, members, renewed, stop);
                return;
            }

            await ChangeAsync(administrator, members, change, stop);
        }
        catch (Exception exception) when (exception is TimeoutException or RequestRefusedException)
        {
            // The next change starts from the membership that the cluster reports then.
            world.Count("operator.failures");
        }
    }

    private async Task ChangeAsync(ClusterAdministrator administrator, Membership members, PlannedChange change, CancellationToken stop)
    {
        Member chosen = members.Voters[change.Ordinal % members.Voters.Length];
        switch (change.Kind)
        {
            case ChangeKind.Grow:
                await GrowAsync(administrator, members, stop);
                break;
            case ChangeKind.Replace when members.Voters.Length >= 3:
                NodeOf(chosen).Lose();
                await CheckAnswerAsync(administrator.RemoveAsync(chosen.Id, stop));
                Done("removed the dead", chosen);
                await GrowAsync(administrator, members, stop);
                break;
            case ChangeKind.ReplaceDisk when MayLoseDisk(members):
                NodeOf(chosen).LoseDisk(chosen.Incarnation);
                await RenewAsync(administrator, members, NodeOf(chosen), stop);
                break;
            case ChangeKind.Remove when members.Voters.Length >= 2:
                await CheckAnswerAsync(administrator.RemoveAsync(chosen.Id, stop));
                Done("removed", chosen);
                break;
            case ChangeKind.RemoveLeader when members.Voters.Length >= 2 && cluster.Leader is { } leader && members.IsVoter(leader.Id):
                await CheckAnswerAsync(administrator.RemoveAsync(leader.Id, stop));
                Done("removed the leader", members.Find(leader.Id)!);
                break;
            case ChangeKind.Transfer:
                await administrator.TransferLeadershipAsync(chosen.Id, stop);
                Done("made leader", chosen);
                break;
            default:
                break;
        }
    }

    /// <summary>The node that has lost its disk and is not replaced yet. There is at most one.</summary>
    private ClusterNode? WithoutDisk => cluster.Nodes.FirstOrDefault(static node => node.LostFolder != 0);

    /// <summary>
    /// Every node must know the data folders of its voters, or it mistakes a node with an empty disk for a founder. A sole founder with an
    /// empty disk would form a new cluster at once.
    /// </summary>
    private bool MayLoseDisk(Membership members) =>
        members.Voters.Length >= 3 && cluster.Founders.Count > 1 && cluster.Nodes.All(node => node.IsGone || KnowsFolders(node));

    private bool KnowsFolders(ClusterNode node) => cluster.Memberships.Of(node.Id) is { } followed
        ? followed.Membership.Voters.All(static voter => voter.Incarnation != 0)
        : !cluster.Founders.Contains(node);

    /// <summary>Replaces a node that has lost its disk. It resumes an earlier attempt that was interrupted.</summary>
    private async Task RenewAsync(ClusterAdministrator administrator, Membership members, ClusterNode renewed, CancellationToken stop)
    {
        if (members.Find(renewed.Id) is { } former && former.Incarnation == renewed.LostFolder)
        {
            members = (await CheckAnswerAsync(administrator.RemoveAsync(renewed.Id, stop))).Membership;
        }

        if (!members.Contains(renewed.Id))
        {
            byte priority = ClusterUnderTest.PriorityOf(plan, renewed.Id);
            await CheckAnswerAsync(administrator.AddLearnerAsync(renewed.Id, ClusterUnderTest.AddressOf(renewed.Id.Value), priority, stop));
        }

        members = (await CheckAnswerAsync(administrator.PromoteAsync(renewed.Id, stop))).Membership;
        renewed.Replaced();
        Done("replaced the disk", members.Find(renewed.Id)!);
    }

    /// <summary>Promotes a waiting learner, or else adds and promotes the next spare.</summary>
    private async Task GrowAsync(ClusterAdministrator administrator, Membership members, CancellationToken stop)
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

            byte priority = ClusterUnderTest.PriorityOf(plan, spare.Id);
            learner = (
                await CheckAnswerAsync(administrator.AddLearnerAsync(spare.Id, ClusterUnderTest.AddressOf(spare.Id.Value), priority, stop)))
                .Membership.Find(spare.Id);
        }

        if (learner is not null)
        {
            await CheckAnswerAsync(administrator.PromoteAsync(learner.Id, stop));
            Done("promoted", learner);
        }
    }

    /// <summary>
    /// Checks that the reported membership is committed, and not older than the one that was committed at the time of the request.
    /// </summary>
    private async Task<ClusterDescription> CheckAnswerAsync(Task<ClusterDescription> request)
    {
        ulong committed = cluster.Commits.MembershipIndex;
        ClusterDescription described = await request;
        if (described.Index < committed || described.Index > cluster.Commits.Newest)
        {
            world.Fail(
                ViolationClass.Safety,
                "membership.wrong-answer",
                $"the operator asked after the membership of entry {committed} was committed, and received that of entry "
                    + $"{described.Index}: '{described.Membership}'; entry {cluster.Commits.Newest} is the newest committed one");
        }

        return described;
    }

    private ClusterNode NodeOf(Member member) => cluster.Nodes[member.Id.Value - 1];

    private void Done(string what, Member member)
    {
        world.Count($"operator.{what.Replace(' ', '-')}");
        world.Trace.Emit(TraceKind.Client, machine, member.Id.Value, 0, world.Trace.IsRecording ? $"{what}: n{member.Id}" : null);
    }
}
