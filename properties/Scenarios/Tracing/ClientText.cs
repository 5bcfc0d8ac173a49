using System.Text;
using SimGraph.Replication.Backup.Wire;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;
using SimGraph.Storage.Graph;
using static System.FormattableString;

namespace SimGraph.Properties.Tracing;

/// <summary>Describes requests and responses. Each method throws <see cref="FormatException"/> for bad bytes.</summary>
internal static class ClientText
{
    public static string Of(ClientRequest request) => request.Request switch
    {
        RequestKind.Query => GraphText.Of(GraphQuery.Decode(request.Body.Span)),
        RequestKind.LeaseQuery => $"{GraphText.Of(GraphQuery.Decode(request.Body.Span))} by lease",
        RequestKind.Administration => Of(AdministrationRequest.Decode(request.Body.Span)),
        RequestKind.Backup => Of(BackupRequest.Decode(request.Body.Span)),
        RequestKind.AsynchronousCommand => $"{GraphText.Of(ClientCommand.Decode(request.Body))}, wait for the leader's disk",
        RequestKind.AllCommand => $"{GraphText.Of(ClientCommand.Decode(request.Body))}, wait for all members",
        _ => GraphText.Of(ClientCommand.Decode(request.Body)),
    };

    public static string Of(ClientResponse response, ClientRequest? request) => response.Status switch
    {
        ResponseStatus.Done => request is { } known ? Result(known, response.Body) : "done",
        ResponseStatus.Accepted => $"accepted as {RaftText.Of(AcceptedPosition.Decode(response.Body.Span))}, not yet replicated",
        ResponseStatus.NotLeader => $"not the leader{Hint(response)}",
        ResponseStatus.OutcomeUnknown => $"outcome unknown{Hint(response)}",
        ResponseStatus.Busy => $"busy: {Reason(response)}",
        ResponseStatus.Stopping => $"stopping: {Reason(response)}",
        ResponseStatus.Outdated => "ask again with the current ticket",
        ResponseStatus.Invalid => $"invalid: {Reason(response)}",
        _ => $"refused: {Reason(response)}",
    };

    private static string Result(ClientRequest request, ReadOnlyMemory<byte> body) => request.Request switch
    {
        RequestKind.Query or RequestKind.LeaseQuery => GraphText.Of(GraphAnswer.Decode(body.Span)),
        RequestKind.Administration => RaftText.Of(AdministrationAnswer.Decode(body.Span).Membership),
        RequestKind.Backup => Result(BackupRequest.Decode(request.Body.Span), body),
        _ => GraphText.Of(ClientResult.Decode(body.Span)),
    };

    private static string Of(AdministrationRequest request) => request.Kind switch
    {
        AdministrationKind.Describe => "describe the membership",
        AdministrationKind.Found => "found a cluster",
        AdministrationKind.AddLearner => Invariant($"add n{request.Node} as a learner"),
        AdministrationKind.Promote => Invariant($"promote n{request.Node}"),
        AdministrationKind.Remove => Invariant($"remove n{request.Node}"),
        AdministrationKind.TransferLeadership => Invariant($"transfer leadership to n{request.Node}"),
        _ => Invariant($"move n{request.Node} to {request.Address}"),
    };

    private static string Of(BackupRequest request) => request.Action switch
    {
        BackupAction.Freeze => "backup: freeze the state",
        BackupAction.Chunk => Invariant($"backup: send chunk {request.Number}"),
        BackupAction.Entries => $"backup: send the entries after {RaftText.Of(request.Previous)}",
        _ => "backup: release the state",
    };

    private static string Result(BackupRequest request, ReadOnlyMemory<byte> body) => request.Action switch
    {
        BackupAction.Freeze => $"frozen at {RaftText.Of(FrozenAnswer.Decode(body.Span).Position)}",
        BackupAction.Chunk when ChunkAnswer.Decode(body) is var chunk =>
            Invariant($"chunk {chunk.Number}, {chunk.Data.Length} bytes{(chunk.IsLast ? ", the last" : string.Empty)}"),
        BackupAction.Entries when EntriesAnswer.Decode(body, request.Previous) is var found =>
            found.Entries.Count > 0 ? RaftText.Of(found.Entries) : $"no entries: {found.Outcome}",
        _ => "released",
    };

    private static string Hint(ClientResponse response) =>
        LeaderHint.Decode(response.Body.Span) is { } leader ? $", try {leader.Host}" : string.Empty;

    private static string Reason(ClientResponse response) => Encoding.UTF8.GetString(response.Body.Span);
}
