// The operator of a cluster of cores. It changes the membership, and loses disks only where the protocol promises to survive that
// (docs/database/consensus.md, "Lost disks").

using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Cluster;
using SimGraph.Simulation.Trace;

namespace SimGraph.Properties.Consensus;

internal sealed partial class CoreCluster
{
    private ulong _folders;
    private ulong _lastIndexAtLoss;

    /// <summary>A member whose recorded data folder is lost.</summary>
    public CoreNode? WithoutDisk(Membership membership) =>
        Array.Find(Nodes, node => membership.Find(node.Id) is { } member && !node.Is(member));

    /// <summary>The operator repeats the order to found the cluster at every node, until the first entry is committed.</summary>
    private void OrderFounding()
    {
        foreach (CoreNode node in _folders > 0 ? Nodes : [])
        {
            node.Core?.IsToldToFound = Checker.CommittedIndex == 0;
        }
    }

    /// <summary>Tells a node what its handshakes would show.</summary>
    private void ShowEmptyFolders(int slot)
    {
        for (int other = 0; other < Nodes.Length && _folders > 0; other++)
        {
            CoreNode peer = Nodes[other];
            bool isSeen = peer.Core is not null && Network.Connects(slot, other);
            Nodes[slot].Core!.ReportEmptyFolder(peer.Id, isSeen && peer.IsWiped ? peer.Folder : 0);
        }
    }

    private bool Transfer(CoreNode leader, NodeId target)
    {
        bool hasBegun = leader.Core!.TryTransferLeadership(target) == TransferDecision.Begun;
        if (hasBegun)
        {
            _trace?.Tell(leader.Id, $"begins to transfer its leadership to n{target}", HeadlineRank.Major, TraceKind.Client);
        }

        Checker.OnStep(leader);
        return hasBegun;
    }

    private bool HandOver(CoreNode leader)
    {
        bool hasBegun = leader.Core!.TryBeginHandover();
        if (hasBegun)
        {
            _trace?.Tell(leader.Id, "begins to hand over its leadership", HeadlineRank.Major, TraceKind.Client);
        }

        return hasBegun;
    }

    private bool Resign(CoreNode node)
    {
        ConsensusRole before = node.Core!.Role;
        node.Core.ResignIfWithoutSuccessor();
        bool hasResigned = node.Core.Role != before;
        if (hasResigned)
        {
            _trace?.Tell(node.Id, "resigns, because it has found no successor", HeadlineRank.Major, TraceKind.Client);
            Checker.OnStep(node);
        }

        return hasResigned;
    }

    private bool ChangeMembership(CoreNode leader, CoreStep step)
    {
        NodeId id = Nodes[step.Peers.First].Id;
        MembershipChange change = step.Kind switch
        {
            CoreStepKind.Add => MembershipChange.Add(new Member(id, $"n{id}", (byte)step.Number)),
            CoreStepKind.Promote => MembershipChange.Promote(id),
            _ => MembershipChange.Remove(id),
        };

        // While a disk is lost, a forced mistake would end the cluster. Like a real node, the leader asks for an entry that is newer.
        CoreNode? lost = WithoutDisk(leader.Core!.Membership);
        bool isRisky = lost is not null && (lost.Id != id || step.Kind != CoreStepKind.Remove);
        change = change with { IsForced = step.Number > 0 && !Restrictions.LastCopy.AppliesIf(isRisky, World) };
        MembershipDecision decision = lost is null ? MembershipDecision.Begun : leader.Core.PreviewChange(change, _lastIndexAtLoss + 1);
        decision = decision == MembershipDecision.Begun ? leader.Core.TryChangeMembership(change, out _) : decision;
        _probes.Sometimes(lost is not null && decision == MembershipDecision.WouldLoseQuorum, "consensus.mistaken-change-refused");
        _trace?.Add(TraceKind.Client, leader.Id, $"is asked to change the membership: {change.Kind} n{id}: {decision}");
        Checker.OnStep(leader);
        return decision == MembershipDecision.Begun;
    }

    /// <summary>The other voters must be a quorum of the only membership that can still decide.</summary>
    private bool MayLoseDisk(CoreNode victim)
    {
        ConsensusCore? leader = Checker.IsNewestTermCommitted ? Checker.NewestLeader?.Core : null;
        bool isSettled = leader is { Role: ConsensusRole.Leader } && leader.MembershipIndex <= leader.CommitIndex;
        if (_folders == 0 || Restrictions.SettledMembership.AppliesIf(!isSettled, World)
            || leader!.Membership.Find(victim.Id) is not { } member)
        {
            return false;
        }

        int keeping = leader.Membership.Voters.Count(voter => voter.Id != victim.Id && Nodes[voter.Id.Value - 1].Is(voter));
        return !Restrictions.LastCopy.AppliesIf(keeping <= leader.Membership.Voters.Length / 2, World)
            && !Restrictions.UnrecordedFolder.AppliesIf(member.Incarnation == 0, World);
    }

    private bool LoseDisk(CoreStep step)
    {
        int slot = step.Nodes.First;
        CoreNode former = Nodes[slot];
        if (!MayLoseDisk(former))
        {
            return false;
        }

        if (former.Core is not null)
        {
            Crash(former, step.Number);
        }

        _lastIndexAtLoss = Nodes.Max(static node => node.Core?.Last.Index ?? node.DurableLastIndex);
        _trace?.Fault(step);
        Network.HoldCopies(former.Id);
        Nodes[slot] = new CoreNode(former.Id) { Predecessor = former, Clock = former.Clock, ClockRate = former.ClockRate };
        UseNewFolder(slot);
        return Start(slot);
    }

    /// <summary>Any log may be torn, but only one node of at least three voters loses entries.</summary>
    private bool CutLog(CoreStep step)
    {
        CoreNode victim = Nodes[step.Nodes.First];
        bool isMinority = victim.Recoverable().Membership.Voters.Length >= 3 && Nodes.All(node => node == victim || node.Lost.IsEmpty);
        if (Restrictions.CutBesideLostDisk.AppliesIf(_folders > 0, World)
            || Restrictions.LastCopy.AppliesIf(step.Number > 0 && !isMinority, World))
        {
            return false;
        }

        if (victim.Core is not null)
        {
            Crash(victim, parts: 0);
        }

        _trace?.Fault(step);
        victim.CutLog(step.Number);
        return true;
    }

    private void UseNewFolder(int target)
    {
        _folders++;
        _options[target] = _options[target] with { Incarnation = _folders, NewClusterUid = _folders };
    }
}
