using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Consensus;

/// <summary>Formats messages and entries for the scripts of tests.</summary>
internal static class ConsensusText
{
    public static string Show(LogPosition position) => $"{position.Index}/{position.Term}";

    public static string Show(IReadOnlyList<LogEntry> entries) => string.Join(' ', entries.Select(e =>
        $"{e.Index}/{e.Term}" + (e.Kind == LogEntryKind.Membership ? $":<{Membership.Decode(e.Payload.Span)}>"
            : e.Payload.Length > 0 ? $":{Encoding.UTF8.GetString(e.Payload.Span)}" : string.Empty)));

    public static string Show(ConsensusMessage message)
    {
        string head = $"{message.From} -> {message.To} {message.Kind} term {message.Term}";
        return message.Kind switch
        {
            MessageKind.PreVoteRequest or MessageKind.VoteRequest =>
                $"{head} last {Show(message.Previous)}{(message.Transfer ? " transfer" : string.Empty)}",
            MessageKind.PreVoteResponse or MessageKind.VoteResponse => $"{head} {(message.Rejected ? "rejected" : "granted")}",
            MessageKind.AppendRequest => $"{head} after {Show(message.Previous)} commit {message.Commit} [{Show(message.Entries)}]",
            MessageKind.AppendResponse when message.Rejected =>
                $"{head} rejected {message.Previous.Index} hint {message.HintIndex}/{message.HintTerm}",
            MessageKind.AppendResponse => $"{head} matched {message.Previous.Index}",
            MessageKind.Heartbeat => $"{head} commit {message.Commit} round {message.ReadContext}",
            MessageKind.HeartbeatResponse => $"{head} round {message.ReadContext}",
            MessageKind.TimeoutNow => head,
            _ =>
                $"{head} snapshot {Show(message.Snapshot)}" + (message.SnapshotMembership is { } members ? $" <{members}>" : string.Empty),
        };
    }
}
