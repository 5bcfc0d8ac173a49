using SimGraph.Cluster.Consensus;
using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Log;
using static System.FormattableString;

namespace SimGraph.Properties.Tracing;

/// <summary>Describes roles, log entries and the messages between members.</summary>
internal static class RaftText
{
    public const string QuorumRule = "a leader commits after a majority of the voters has acknowledged the entry, "
        + "and a voter acknowledges only what it has written to disk.";

    public static string Of(ConsensusRole role, ulong term) => role switch
    {
        ConsensusRole.Leader => Invariant($"leader, term {term}"),
        ConsensusRole.Candidate => Invariant($"candidate, term {term}"),
        ConsensusRole.PreCandidate => Invariant($"pre-candidate, term {term}"),
        _ => Invariant($"follower, term {term}"),
    };

    public static string Of(LogPosition position) => Invariant($"entry {position.Index} of term {position.Term}");

    public static string Of(HardState hard) =>
        Invariant($"term {hard.Term}, {(hard.Vote is { } vote ? $"a vote for n{vote}" : "no vote")}");

    public static string Of(Membership membership) => (membership.Voters.IsEmpty ? "no voters" : $"voters {Names(membership.Voters)}")
        + (membership.Learners.IsEmpty ? string.Empty : $", learners {Names(membership.Learners)}");

    /// <summary>Names consecutive entries.</summary>
    public static string Of(IReadOnlyList<LogEntry> entries) => entries switch
    {
        [] => "no entries",
        [var only] => Of(new LogPosition(only.Index, only.Term)),
        [var first, .., var last] when first.Term == last.Term => Invariant($"entries {first.Index}-{last.Index} of term {last.Term}"),
        [var first, .., var last] => Invariant($"entries {first.Index}-{last.Index} of terms {first.Term}-{last.Term}"),
    };

    /// <summary>Names the end of a log by its last three terms.</summary>
    public static string LogOf(LogPosition start, IEnumerable<LogPosition> entries)
    {
        IEnumerable<string> parts = entries.GroupBy(static entry => entry.Term).Select(static term => term.Count() == 1 ? Of(term.First())
            : Invariant($"entries {term.First().Index}-{term.Last().Index} of term {term.Key}"));
        string text = string.Join(", ", (start.Index > 0 ? parts.Prepend($"a snapshot up to {Of(start)}") : parts).TakeLast(3));
        return text.Length > 0 ? text : "no entries";
    }

    /// <summary>Returns one line for all nodes that have the same description.</summary>
    public static IEnumerable<string> Grouped(IEnumerable<(NodeId Node, string Text)> nodes) => nodes.GroupBy(static node => node.Text)
        .Select(static same => $"{string.Join(' ', same.Select(static node => $"n{node.Node}"))}: {same.Key}");

    /// <summary>Explains a commit without a quorum, given the term that each voter has on disk at the index, if any.</summary>
    public static string NoQuorum(NodeId leader, LogPosition entry, IReadOnlyList<(NodeId Node, ulong? Term)> voters)
    {
        NodeId[] holders = [.. voters.Where(voter => voter.Term == entry.Term).Select(static voter => voter.Node)];
        IEnumerable<string> others = Grouped(voters.Where(voter => voter.Term != entry.Term).Select(voter => (voter.Node,
            voter.Term is { } term ? Invariant($"the disk still holds a conflicting entry {entry.Index} of term {term}, not replaced")
                : "the entry is not on disk")));
        return Invariant($"n{leader} commits {Of(entry)}, which only {holders.Length} of {voters.Count} voters have on disk")
            + (holders is [] ? string.Empty : holders is [var only] && only == leader ? ": the leader alone, and no follower"
                : $": {string.Join(' ', holders.Select(static holder => $"n{holder}"))}")
            + string.Concat(others.Select(static line => $"\n{line}"));
    }

    public static string ContentOf(LogEntry entry)
    {
        try
        {
            return entry.Kind switch
            {
                LogEntryKind.Command or LogEntryKind.UnboundedCommand => GraphText.Of(ClientCommand.Decode(entry.Payload)),
                LogEntryKind.IndexStep => "continue an abandoned index",
                LogEntryKind.Membership => Of(Membership.Decode(entry.Payload.Span)),
                _ => "no operation",
            };
        }
        catch (FormatException)
        {
            return Invariant($"{entry.Payload.Length} bytes");
        }
    }

    /// <summary>The content of each entry, one on each line.</summary>
    public static string ContentOf(IReadOnlyList<LogEntry> entries) =>
        string.Join('\n', entries.Take(20).Select(static entry => Invariant($"entry {entry.Index}: {ContentOf(entry)}")));

    public static string Of(ConsensusMessage message)
    {
        string term = Invariant($"term {message.Term}");
        string verdict = message.Rejected ? "refused" : "granted";
        string round = message.ReadContext == 0 ? string.Empty : Invariant($", read round {message.ReadContext}");
        return message.Kind switch
        {
            MessageKind.PreVoteRequest => $"pre-vote request, {term}, log ends at {Of(message.Previous)}",
            MessageKind.PreVoteResponse => $"pre-vote {verdict}, {term}",
            MessageKind.VoteRequest => $"vote request, {term}, log ends at {Of(message.Previous)}",
            MessageKind.VoteResponse => $"vote {verdict}, {term}",
            MessageKind.AppendRequest => Invariant($"append {term}, {Appended(message)}, commit {message.Commit}"),
            MessageKind.AppendResponse when message.Rejected => Invariant($"append after entry {message.Previous.Index} refused, {term}"),
            MessageKind.AppendResponse => Invariant($"appended up to entry {message.Previous.Index}, {term}"),
            MessageKind.Heartbeat => Invariant($"heartbeat {term}, commit {message.Commit}{round}"),
            MessageKind.HeartbeatResponse => $"heartbeat answered, {term}{round}",
            MessageKind.InstallSnapshot => $"install the snapshot at {Of(message.Snapshot)}, {term}",
            _ => $"take over leadership, {term}",
        };
    }

    private static string Appended(ConsensusMessage message) => message.Entries.Count == 0 ? $"nothing after {Of(message.Previous)}"
        : Of(message.Entries).Replace(Invariant($" of term {message.Term}"), string.Empty, StringComparison.Ordinal);

    private static string Names(IEnumerable<Member> members) => string.Join(' ', members.Select(static member => $"n{member.Id}"));
}
