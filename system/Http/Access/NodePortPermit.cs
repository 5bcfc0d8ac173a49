using System.Text;
using SimGraph.Http.Audit;
using SimGraph.Replication.Access;
using SimGraph.Replication.Node;
using SimGraph.Replication.Wire;
using SimGraph.Storage.Audit;

namespace SimGraph.Http.Access;

/// <summary>Checks each request of one connection against the role of its token, and records its changes. Thread-safe.</summary>
/// <param name="client">The client's address.</param>
/// <param name="token">Null if the client needs none.</param>
/// <param name="audit">Null if there is no audit log.</param>
internal sealed class NodePortPermit(string client, PresentedToken? token, ChangeAudit? audit) : IClientPermit
{
    private readonly object _gate = new();
    private readonly Dictionary<ulong, (AuditEvent Line, ulong Sequence)> _begun = [];

    public bool IsRevoked => token is { Current: null };

    public async Task<PreparedAnswer?> CheckAsync(ClientRequest request)
    {
        AccessToken? granted = token?.Current;
        AccessRole needed = RoleFor(request);
        if (token is not null && (granted?.Role ?? AccessRole.None) < needed)
        {
            if (audit is not null && needed > AccessRole.Read)
            {
                await audit.TryAppendAsync(NodePortLine.Of(request, granted?.Owner, client) with { Outcome = AuditOutcome.Denied });
            }

            return Answer(ResponseStatus.Refused, $"{Claimant.Denied}: this needs a token with the role '{AccessControl.NameOf(needed)}'");
        }

        if (audit is null || needed == AccessRole.Read || NodePortLine.OnlyPrepares(request))
        {
            return null;
        }

        AuditEvent line = NodePortLine.Of(request, granted?.Owner, client);
        if (await audit.TryAppendAsync(line) is not { } sequence)
        {
            return Answer(ResponseStatus.Busy, ChangeAudit.FailedText);
        }

        lock (_gate)
        {
            _begun[request.Id] = (line, sequence);
        }

        return null;
    }

    public void Answered(in ClientResponse response)
    {
        (AuditEvent Line, ulong Sequence) begun;
        lock (_gate)
        {
            if (!_begun.Remove(response.Id, out begun))
            {
                return;
            }
        }

        (AuditOutcome outcome, string status) = NodePortLine.OutcomeOf(begun.Line, response);
        audit!.End(begun.Line, begun.Sequence, outcome, status);
    }

    private static AccessRole RoleFor(ClientRequest request) => request.Request switch
    {
        RequestKind.Query or RequestKind.LeaseQuery or RequestKind.Backup => AccessRole.Read,
        RequestKind.Administration => request.Body.Span is [(byte)AdministrationKind.Describe, ..] ? AccessRole.Read : AccessRole.Operate,
        _ => AccessRole.Write,
    };

    private static PreparedAnswer Answer(ResponseStatus status, string reason) => new(status, Encoding.UTF8.GetBytes(reason));
}
