// A schedule under Coyote costs far more than the same events in the simulator. So the faults do not come at random times, but
// at the moments at which Raft is vulnerable: during a flush, at an election, and after the first append of a term.

using SimGraph.Cluster.Consensus;
using SimGraph.Storage.Log;

namespace SimGraph.Coyote.Tests.Nodes;

/// <summary>Crashes the nodes of one schedule, delays their flushes and cuts their links. Only the scenario's main task calls it.</summary>
internal sealed class NodeFaultInjector(ThreeNodes cluster)
{
    internal const string LostWrites = "a crash that loses unflushed writes";
    internal const string LeaderCrash = "a crash of the leader";
    internal const string CutOff = "a leader that is cut off before its first commit";

    private readonly ClusterLinks _links = cluster.Links ?? throw new ArgumentException("the cluster has no faults", nameof(cluster));
    private TaskCompletionSource? _flushes;

    /// <summary>How far a new leader gets before it can no longer send.</summary>
    private enum Progress
    {
        Elected,
        OneAppend,
        Committed,
    }

    private ClusterCheckers Checkers => cluster.History.Checkers;

    /// <summary>One, two or all three.</summary>
    internal ClusterMember[] ChooseMembers()
    {
        // A bit for each member, and at least one is set.
        int chosen = 1 + cluster.Driver.Choose((1 << cluster.Members.Length) - 1);
        return cluster.Members.Where((_, index) => (chosen & (1 << index)) != 0).ToArray();
    }

    /// <summary>No file of these members is flushed until the next crash.</summary>
    internal void DelayFlushes(ClusterMember[] members)
    {
        cluster.History.Note("slow flushes");
        _flushes = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Array.ForEach(members, member => member.Disk.FlushDelay = _flushes.Task);
    }

    /// <summary>The members lose their power together, and start again.</summary>
    internal async Task CrashAsync(ClusterMember[] members)
    {
        cluster.History.Note("a crash");
        NoteIf(Array.Exists(members, static member => member.State.Role == ConsensusRole.Leader), LeaderCrash);
        NoteIf(members.Length > 1, "a crash of a majority");
        NoteIf(cluster.Members.Any(static member => member.State.Role == ConsensusRole.Candidate), "a crash during an election");
        cluster.Crash(members);
        _flushes?.TrySetResult();
        await cluster.Driver.WithoutPreemptionAsync(() => cluster.Driver.FinishAsync(
            "the dead processes end", Array.ConvertAll(members, static member => member.StopAsync())));
        await cluster.RestartAsync();
    }

    internal void CutOffLeader() => _links.Muted = cluster.Leader.Address.Host;

    internal void Heal() => (_links.Isolated, _links.Muted) = (null, null);

    /// <summary>Isolates the leader, which may also crash. The other two elect a successor, which is cut off early in its term.</summary>
    internal async Task ReplaceLeaderAsync()
    {
        ClusterMember leader = cluster.Leader;
        ulong term = cluster.History.Term;
        Progress progress = cluster.Driver.Choose(5) switch { < 2 => Progress.Elected, < 4 => Progress.OneAppend, _ => Progress.Committed };
        cluster.History.Note("a partition");
        (_links.Isolated, _links.Muted) = (leader.Address.Host, null);
        LogPosition[] logsBefore = cluster.Members.Select(member => Checkers.Logs.LastOf(member.Id)).ToArray();
        bool HasAppended(ClusterMember member) => member != cluster.Leader && member.State.Term == cluster.History.Term
            && Checkers.Logs.LastOf(member.Id) != logsBefore[member.Id.Value - 1];

        // The successor must be cut off in the step in which it gets that far. The main task would run too late, after further messages.
        cluster.History.OnChanged = () =>
        {
            bool isDue = _links.Muted is null && cluster.History.Term > term && progress switch
            {
                Progress.Elected => true,
                Progress.OneAppend => cluster.Members.Any(HasAppended),
                _ => Checkers.Commits.At(Checkers.Commits.Newest).Term > term,
            };
            if (isDue)
            {
                CutOffLeader();
            }
        };
        if (cluster.Driver.Choose(4) == 0)
        {
            await CrashAsync([leader]);
        }

        cluster.Driver.RunUntil("two connected nodes elect a leader, which replicates its log", () => _links.Muted is not null);
        cluster.History.OnChanged = null;

        // The leader still hears the answers to what it has sent.
        cluster.Driver.RunUntilBlocked();
        NoteIf(Checkers.Commits.At(Checkers.Commits.Newest).Term <= term, CutOff);
    }

    private void NoteIf(bool condition, string what)
    {
        if (condition)
        {
            cluster.History.Note(what);
        }
    }
}
