// Progress is demanded under the weakest condition with which Raft can make it: one node has working links, in both directions, to a quorum
// of its voters, and none of those has a newer log. While no such node exists, one more node or link is healed.

using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Tracing;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Consensus;

internal sealed partial class CoreCluster
{
    /// <summary>Under load, a tick has this many turns, so that a round trip is still much shorter than an election timeout.</summary>
    private const int BusyTurns = 6;

    /// <summary>A leader in a partition must last this many election timeouts, which include a yield to a higher priority.</summary>
    private const int StableTimeouts = 5;

    private bool Recover(CoreStep step)
    {
        var random = new SeededRandom(_seed);
        Array.ForEach(_jitters, jitter => jitter.Source = random);
        _trace?.AwaitsProgress = true;
        NodeSet awake = BeginRecovery(step);
        int stableTicks = step.Kind == CoreStepKind.RecoverPartly ? StableTimeouts * ElectionTimeoutTicks : 0;
        var goal = new LeaderGoal(isBusy: step.Number > 0, stableTicks);
        for (int ticks = 0; Pursue(goal, awake) is { } missing; ticks++)
        {
            while (!CouldElect(awake) && HealMore(step.Nodes.IsEmpty ? 0 : step.Nodes.First, ref awake))
            {
                ticks = 0;
            }

            if (ticks == goal.TicksMax)
            {
                throw NoProgress(goal, missing, awake);
            }

            PassHealthyTick(awake, goal.IsBusy);
        }

        _trace?.AwaitsProgress = false;
        Array.ForEach(_jitters, static jitter => jitter.Source = null);
        return true;
    }

    private NodeSet BeginRecovery(CoreStep step)
    {
        NodeSet awake = step.Kind == CoreStepKind.RecoverQuorum ? step.Nodes : All;
        if (step.Kind == CoreStepKind.RecoverQuorum)
        {
            string outage = $"all nodes stand still, except {(awake.IsEmpty ? "those that a quorum needs" : awake)}";
            _trace?.Add(
                TraceKind.Fault, node: null, $"{CoreStepText.FaultOf(step.Kind)} {outage}",
                headline: new Headline($"FAULT {outage}", HeadlineRank.Major));
            Network.Cut(All - awake, All, isTwoWay: true);
            Network.Connect(awake);
        }
        else
        {
            _trace?.TellRecovery(node: null, "from now on, all nodes run at full speed");
            if (step.Kind == CoreStepKind.Recover)
            {
                Network.Heal();
            }
        }

        foreach (int slot in awake.Slots)
        {
            Start(slot);
        }

        return awake;
    }

    /// <summary>Wakes the next node from the given slot on, or else restores the next link. Returns false if everything works.</summary>
    private bool HealMore(int first, ref NodeSet awake)
    {
        int[] slots = [.. Enumerable.Range(first, Nodes.Length).Select(slot => slot % Nodes.Length)];
        foreach (int slot in slots)
        {
            if (!awake.Has(slot))
            {
                awake |= NodeSet.Of(slot);
                _trace?.TellRecovery(Nodes[slot].Id, "runs and is connected again, because a quorum needs it");
                Start(slot);
                Network.Connect(awake);
                return true;
            }
        }

        foreach ((int one, int other) in slots.SelectMany(_ => slots, static (one, other) => (one, other)))
        {
            if (!Network.Connects(one, other))
            {
                _trace?.TellRecovery(Nodes[one].Id, $"is connected to n{other + 1} again, because a quorum needs it");
                Network.Connect(NodeSet.Of(one) | NodeSet.Of(other));
                return true;
            }
        }

        return false;
    }

    private bool CouldElect(NodeSet awake) => PossibleWinner(awake) is not null;

    private CoreNode? PossibleWinner(NodeSet awake)
    {
        for (int i = 0; i < Nodes.Length; i++)
        {
            if (awake.Has(i) && CouldWin(Nodes[i]))
            {
                return Nodes[i];
            }
        }

        return null;
    }

    private bool CouldWin(CoreNode candidate)
    {
        ConsensusCore core = candidate.Core!;
        (int votes, int fullVotes) = (0, 0);
        foreach (Member voter in core.Membership.Voters)
        {
            CoreNode node = Nodes[voter.Id.Value - 1];
            bool grants = Reaches(candidate, node) && WouldVote(node, core.Last);
            votes += grants ? 1 : 0;
            fullVotes += grants && node.HasFullVoteFor(core.Last) ? 1 : 0;
        }

        votes = votes == core.Membership.Voters.Length ? votes : fullVotes;
        bool foldersAllow = PossibleElections.FoldersAllow(
            Nodes, core.Membership, mayCampaign: core.Last.Index > 0 || core.IsToldToFound,
            node => Reaches(candidate, node) && WouldVote(node, core.Last),
            node => Network.Connects(candidate.Id.Value - 1, node.Id.Value - 1));

        // A node campaigns until it knows that its removal is committed.
        return foldersAllow && candidate.Cut.Term <= core.Last.Term && votes > core.Membership.Voters.Length / 2
            && (IsVoterIn(core.Membership)
                || (core.MembershipIndex > core.CommitIndex && IsVoterIn(Checker.MembershipAt(core.MembershipIndex - 1))));

        bool IsVoterIn(Membership? members) => members?.IsVoter(candidate.Id) is true && candidate.Is(members.Find(candidate.Id));
    }

    private static bool WouldVote(CoreNode voter, LogPosition candidate) =>
        (voter.Core!.Last.Term, voter.Core.Last.Index).CompareTo((candidate.Term, candidate.Index)) <= 0;

    private bool Reaches(CoreNode node, CoreNode member) =>
        Network.Connects(node.Id.Value - 1, member.Id.Value - 1) && member.Is(node.Core!.Membership.Find(member.Id));

    private CoreNode? LeaderAmong(NodeSet awake)
    {
        CoreNode? newest = null;
        for (int i = 0; i < Nodes.Length; i++)
        {
            if (awake.Has(i) && Nodes[i].Core is { Role: ConsensusRole.Leader } core && core.Term > (newest?.Core!.Term ?? 0))
            {
                newest = Nodes[i];
            }
        }

        return newest;
    }

    private void PassHealthyTick(NodeSet awake, bool isBusy)
    {
        for (int i = 0; i < Nodes.Length; i++)
        {
            Nodes[i].Clock++;
            if (awake.Has(i))
            {
                Tick(i);
            }
        }

        for (int turn = 0; isBusy && turn < BusyTurns; turn++)
        {
            Network.TransmitAll();
            if (LeaderAmong(awake) is { } leader)
            {
                Write(leader, extraBytes: 0);
            }

            RunTurns(1);
        }

        RunTurns(isBusy ? 0 : CoreStep.UntilQuiet);
    }

    /// <summary>Takes the next action towards the goal, and returns what is missing, or null. Each new leader begins again.</summary>
    private MissingProgress? Pursue(LeaderGoal goal, NodeSet awake)
    {
        if (LeaderAmong(awake) is not { Core: { } core } leader)
        {
            return new MissingProgress("no leader", "there is no leader");
        }

        goal.Follow(core);
        if (Array.Find(Nodes, node => node.AppliedIndex < goal.Index && (node == leader || Reaches(leader, node))) is { } behind)
        {
            string who = behind == leader ? $"the leader n{leader.Id}" : $"n{behind.Id}, which the leader n{leader.Id} reaches,";
            return new MissingProgress("entry not applied", $"{who} does not apply entry {behind.AppliedIndex + 1}");
        }

        goal.Read ??= Read(leader) ? _contexts : null;
        if (goal.Read is not { } read || leader.PendingReads.Any(pending => pending.Context == read))
        {
            return new MissingProgress("no read", $"the leader n{leader.Id} confirms no read");
        }

        // The write comes last, because it would hide that the cluster needs one to catch up.
        if (!goal.HasWritten)
        {
            goal.HasWritten = goal.IsBusy ? core.Last.Index > goal.Index : Write(leader, extraBytes: 0);
            goal.Index = goal.IsBusy ? Math.Min(goal.Index + 1, core.Last.Index) : core.Last.Index;
            return new MissingProgress("no write", $"the leader n{leader.Id} accepts no write");
        }

        return goal.IsStable ? null : new MissingProgress("no stable leader", "no leader stays in office");
    }

    private ProtocolViolationException NoProgress(LeaderGoal goal, MissingProgress missing, NodeSet awake) => new(
        ViolationClass.Liveness,
        "no progress",
        $"after {goal.TicksMax} ticks {(goal.IsBusy ? "with constant writes" : "without load")}, {missing.Text}, although "
            + (PossibleWinner(awake) is { } winner ? $"n{winner.Id} reaches a quorum that could elect it" : "all nodes and links work"),
        state: RaftText.Grouped(Nodes.Select((node, slot) => (node.Id, awake.Has(slot) ? node.Describe() : "stands still"))),
        kind: missing.Kind);
}
