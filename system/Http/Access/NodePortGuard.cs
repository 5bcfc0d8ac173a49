// Applies the tokens and the audit log of a node's HTTP service to the node's own port too. A member needs no token, because it has checked
// those of the requests that it passes on. If it has also recorded them, they get no second line here.

using SimGraph.Http.Audit;
using SimGraph.Replication.Access;
using SimGraph.Runtime;

namespace SimGraph.Http.Access;

/// <summary>Admits the clients of a node's port. Thread-safe.</summary>
internal sealed class NodePortGuard(MemberKey key, Func<AccessTokens>? tokens, ChangeAudit? audit) : IPortGuard
{
    public MemberKey Key => key;

    /// <summary>Protects a node that has not started yet. Returns the platform on which its HTTP service reaches the cluster.</summary>
    public static IPlatform Protect(IPlatform platform, HttpParts parts, MemberKey key)
    {
        ChangeAudit? audit = parts.Audit is { } log ? new ChangeAudit(log, platform.Logging.CreateLogger("SimGraph.Http")) : null;
        parts.Node.Protect(new NodePortGuard(key, parts.Tokens, audit));
        return (audit is null ? key : key.ForAuditedChanges()).PresentedOn(platform);
    }

    public string? Admit(Claimant caller, out IClientPermit? permit)
    {
        if (tokens is not null && caller.Token is { } token)
        {
            permit = new NodePortPermit(caller.Host, new PresentedToken(tokens, token), audit);
            return permit.IsRevoked ? $"{Claimant.Denied}: this node does not know the token" : null;
        }

        permit = audit is null || caller.IsAudited ? null : new NodePortPermit(caller.Host, token: null, audit);
        return caller.IsMember ? null : $"{Claimant.Denied}: this node needs a token (--token-file, or ClientOptions.Credential)";
    }
}
