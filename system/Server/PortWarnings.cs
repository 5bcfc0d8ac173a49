using System.Net;
using Microsoft.Extensions.Logging;
using SimGraph.Http.Access;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;

namespace SimGraph.Server;

/// <summary>Warns about ports through which other machines can bypass the node's protection. The HTTP port has its own warning.</summary>
internal sealed class PortWarnings(ReplicaOptions node, Publishing? publishing, bool hasTls, bool hasTokens)
{
    private const string UseTls = "--tls-certificate";
    private const string UseCurve = "--curve-key";
    private static readonly TimeSpan ResolveTimeout = TimeSpan.FromSeconds(5);

    public async Task LogAsync(ILogger logger, INameResolver names, TimeProvider clock)
    {
        (bool IsOn, string Name)[] kinds = [(hasTls, "TLS"), (hasTokens, "tokens"), (publishing?.Keys is not null, "CURVE keys")];
        string protection = string.Join(" and ", kinds.Where(static kind => kind.IsOn).Select(static kind => kind.Name));
        if (protection.Length == 0)
        {
            return;
        }

        using var limit = Deadline.After(clock, ResolveTimeout, CancellationToken.None);
        foreach ((string port, NetworkAddress address, string access, string option) in ListUnprotected())
        {
            if (await IsReachableAsync(address.Host, names, limit.Token))
            {
                ServerLog.BypassesProtection(logger, port, address, protection, access, option);
            }
        }
    }

    private IEnumerable<(string Port, NetworkAddress Address, string Access, string Option)> ListUnprotected()
    {
        if (!hasTls && !hasTokens)
        {
            NetworkAddress listen = node.ListenAddress ?? node.AdvertisedAddress ?? node.Members[node.Self];
            yield return ("node", listen, "read and change the graph and the members", UseTls);
            if (node.Discovery is { } discovery)
            {
                yield return ("discovery", discovery.ListenAddress, "read and announce the addresses of members", UseTls);
            }
        }

        if (publishing is { Keys: null, Options: var ports })
        {
            yield return ("publish", ports.PublishAddress, "read every change", UseCurve);
            yield return ("catch-up", ports.ControlAddress, "read the whole graph", UseCurve);
            if (ports.AcceptsForwardedWrites)
            {
                yield return ("forwarding", ports.ForwardAddress, "change the graph", UseCurve);
            }
        }
    }

    private static async Task<bool> IsReachableAsync(string host, INameResolver names, CancellationToken cancellationToken)
    {
        try
        {
            IReadOnlyList<string> hosts = host == "*" || IPAddress.TryParse(host, out _)
                ? [host]
                : await names.ResolveAsync(host, cancellationToken);
            return hosts.Any(static text => !IPAddress.TryParse(text, out IPAddress? local)
                || PortExposure.IsOpenToAll(local, needsCertificate: false, needsToken: false));
        }
        catch (Exception exception) when (exception is NetworkException or OperationCanceledException)
        {
            // The name may resolve when the port opens, and a needless warning is better than a missing one.
            return true;
        }
    }
}
