using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Operator;

/// <summary>
/// Sends the operator's commands and checks their answers. The reported membership must be committed, must not be older than the one that
/// was committed at the time of the request, and must show the effect of the command. The reported leader must not have been succeeded by
/// then. After a successful change, the members must stay as they are until the next command.
/// </summary>
internal sealed class CheckedAdministrator(World world, IPlatform platform, ClusterPlan plan, ClusterUnderTest cluster, KeptQuorum quorum)
{
    private static readonly NodeId Unknown = new(99);
    private ClusterAdministrator _client = new(platform, cluster.Client);
    private Membership? _settled;

    /// <summary>True from the start of a change until one succeeds. Meanwhile, an attempt that has timed out may take effect.</summary>
    public bool HasOpenChange { get; private set; }

    public Task StopAsync()
    {
        CheckNoLateChange();
        return _client.StopAsync();
    }

    public Task<Membership> DescribeAsync(CancellationToken stop) =>
        CheckAsync(_client.DescribeAsync(stop), "the members", static _ => true);

    /// <summary>
    /// Reads the members before a change. Most changes get a new client, as each call of the command line does, so they can reach a new
    /// leader while other clients stay with the former one.
    /// </summary>
    public async Task<Membership> BeginAsync(PlannedChange change, CancellationToken stop)
    {
        if (!change.IsFollowUp && !plan.Operator.SharesAdministrator)
        {
            await _client.StopAsync();
            _client = new(platform, cluster.Client);
        }

        return await DescribeAsync(stop);
    }

    public Task<Membership> AddAsync(ClusterNode node, CancellationToken stop) => ChangeAsync(
        _client.AddLearnerAsync(node.Id, node.Address, PriorityOf(node), stop), $"the addition of n{node.Id}",
        members => members.Find(node.Id)?.Priority == PriorityOf(node));

    public Task<Membership> PromoteAsync(NodeId node, CancellationToken stop) => ChangeAsync(
        quorum.WatchAsync(node, isForced: false, _client.PromoteAsync(node, stop)), $"the promotion of n{node}",
        members => members.IsVoter(node));

    public Task<Membership> RemoveAsync(NodeId node, CancellationToken stop) => RemoveAsync(node, force: false, stop);

    public Task<Membership> RemoveAsync(NodeId node, bool force, CancellationToken stop) => ChangeAsync(
        quorum.WatchAsync(node, force, force ? _client.RemoveAsync(node, force, stop) : _client.RemoveAsync(node, stop)),
        $"the removal of n{node}",
        members => !members.Contains(node));

    public Task<Membership> MoveAsync(NodeId node, NetworkAddress address, CancellationToken stop) => ChangeAsync(
        _client.MoveAsync(node, address, stop), $"the move of n{node} to {address}",
        members => members.Find(node)?.Address == address.ToString());

    /// <summary>Leaves out the address and the priority if the membership holds the right ones.</summary>
    public Task<Membership> ReplaceAsync(ClusterNode node, Membership before, CancellationToken stop)
    {
        string address = node.Address.ToString();
        bool isKnown = before.Find(node.Id)?.Address == address;
        Task<ClusterDescription> answer =
            _client.ReplaceAsync(node.Id, isKnown ? null : node.Address, isKnown ? null : PriorityOf(node), stop);
        return ChangeAsync(
            quorum.WatchAsync(node.Id, isForced: false, answer),
            $"the replacement of n{node.Id} at {address}",
            members => members.IsVoter(node.Id) && members.Find(node.Id) is { } member && member.Incarnation != node.LostFolder
                && member.Priority == PriorityOf(node) && member.Address == address);
    }

    public Task TransferAsync(NodeId node, CancellationToken stop) => _client.TransferLeadershipAsync(node, stop);

    /// <summary>Sends a command about a node that has never been a member. The expected end is a refusal.</summary>
    public async Task NameUnknownNodeAsync(int ordinal, CancellationToken stop)
    {
        await ((ordinal % 4) switch
        {
            0 => _client.MoveAsync(Unknown, ClusterUnderTest.AddressOf(Unknown.Value), stop),
            1 => _client.PromoteAsync(Unknown, stop),
            2 => _client.ReplaceAsync(Unknown, address: null, priority: null, stop),
            _ => _client.TransferLeadershipAsync(Unknown, stop),
        });
        world.Fail(ViolationClass.Safety, "membership.not-refused", $"a command about n{Unknown} succeeded, which has never been a member");
    }

    /// <summary>Only the identities of data folders may be added to the membership without a command.</summary>
    private void CheckNoLateChange()
    {
        if (!HasOpenChange && _settled is { } settled && cluster.Commits.Membership is { } now && Outline(now) != Outline(settled))
        {
            world.Fail(
                ViolationClass.Safety, "membership.late-change",
                $"the operator's last command left '{Outline(settled)}', and an earlier request then made it '{Outline(now)}'");
        }

        static string Outline(Membership members) =>
            $"{members} at {string.Join(' ', members.Voters.Concat(members.Learners).Select(static member => member.Address))}";
    }

    private byte PriorityOf(ClusterNode node) => ClusterUnderTest.PriorityOf(plan, node.Id);

    private async Task<Membership> ChangeAsync(Task<ClusterDescription> request, string subject, Func<Membership, bool> showsEffect)
    {
        CheckNoLateChange();
        HasOpenChange = true;
        _settled = await CheckAsync(request, subject, showsEffect);
        HasOpenChange = false;
        quorum.CloseRequests();
        return _settled;
    }

    private async Task<Membership> CheckAsync(Task<ClusterDescription> request, string subject, Func<Membership, bool> showsEffect)
    {
        ulong committed = cluster.Commits.MembershipIndex;
        ulong term = cluster.Commits.Newest == 0 ? 0 : cluster.Commits.At(cluster.Commits.Newest).Term;
        ClusterDescription described = await request;
        if (described.Index < committed || described.Index > cluster.Commits.Newest)
        {
            world.Fail(
                ViolationClass.Safety,
                "membership.wrong-answer",
                $"the operator asked after the membership of entry {committed} was committed, and received that of entry "
                    + $"{described.Index}: '{described.Membership}'; entry {cluster.Commits.Newest} is the newest committed one");
        }
        else if (described.Leader is { } leader && !cluster.Elections.HasLedSince(term, leader))
        {
            world.Fail(
                ViolationClass.Safety, "membership.former-leader",
                $"the operator asked after an entry of term {term} was committed, and n{leader} answered as the leader of an earlier term");
        }
        else if (!showsEffect(described.Membership))
        {
            world.Fail(
                ViolationClass.Safety, "membership.without-effect",
                $"the operator asked for {subject}, and received '{described.Membership}' of entry {described.Index}: "
                    + string.Join(", ", described.Membership.Voters.Concat(described.Membership.Learners)));
        }

        return described.Membership;
    }
}
