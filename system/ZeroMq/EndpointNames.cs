// NetMQ would resolve a name on the thread that all sockets of a platform share, block it for as long as the lookup takes, and keep the
// first address permanently. It is therefore given only IP addresses. Names are kept here and resolved again periodically; if a name has
// several hosts, a responsive one is chosen.

using System.Net;
using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;

namespace SimGraph.ZeroMq;

/// <summary>Resolves the names that the sockets of a platform bind and connect to. Thread-safe.</summary>
internal sealed class EndpointNames(INameResolver names, TimeProvider clock)
{
    /// <summary>How long the hosts of a name may take to accept a connection.</summary>
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LookUpInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    private readonly SocketNetwork _network = new(names, clock);
    private readonly PoolTaskHost _tasks = new(clock, NullLogger.Instance);

    /// <summary>TCP connections that use the same names.</summary>
    public INetwork Network => _network;

    /// <summary>False for an IP address or the wildcard, which need no lookup.</summary>
    public static bool IsName(NetworkAddress address) => address.Host != "*" && !IPAddress.TryParse(address.Host, out _);

    /// <summary>Formats an address as a NetMQ endpoint.</summary>
    public static string EndpointOf(NetworkAddress address) =>
        address.Host.Contains(':', StringComparison.Ordinal) && address.Host[0] != '['
        ? $"tcp://[{address.Host}]:{address.Port}"
        : $"tcp://{address}";

    /// <summary>Creates the scope for the name resolution tasks of one socket.</summary>
    public TaskScope OpenScope() => new(_tasks, "names");

    /// <summary>Resolves a name to its addresses, IPv4 first because NetMQ prefers it.</summary>
    /// <exception cref="NetworkException">The name does not resolve.</exception>
    public async Task<IReadOnlyList<NetworkAddress>> ResolveAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        IReadOnlyList<string> hosts = IsName(address) ? await names.ResolveAsync(address.Host, cancellationToken) : [address.Host];
        return [
            .. hosts.OrderBy(static host => host.Contains(':', StringComparison.Ordinal)).Select(host => address with { Host = host })];
    }

    /// <summary>Keeps a socket connected to one host of a name until cancelled.</summary>
    /// <param name="address">The name and port.</param>
    /// <param name="move">Disconnects from the first address, if any, and connects to the second.</param>
    /// <param name="cancellationToken">Stops following the name.</param>
    public async Task FollowAsync(
        NetworkAddress address, Func<NetworkAddress?, NetworkAddress, Task> move, CancellationToken cancellationToken)
    {
        NetworkAddress? current = null;
        while (true)
        {
            TimeSpan pause = LookUpInterval;
            try
            {
                IReadOnlyList<NetworkAddress> hosts = await ResolveAsync(address, cancellationToken);
                if (current is not { } used || !hosts.Contains(used) || (hosts.Count > 1 && !await AnswersAsync(used, cancellationToken)))
                {
                    // With only one host there is no choice to make, so it need not be listening yet.
                    NetworkAddress next = hosts.Count == 1 ? hosts[0] : await FindAsync(address, cancellationToken);
                    await move(current, next);
                    current = next;
                }
            }
            catch (NetworkException)
            {
                pause = RetryInterval;
            }

            await clock.DelayAsync(pause, cancellationToken);
        }
    }

    private async Task<bool> AnswersAsync(NetworkAddress host, CancellationToken cancellationToken)
    {
        try
        {
            await FindAsync(host, cancellationToken);
            return true;
        }
        catch (NetworkException)
        {
            return false;
        }
    }

    /// <summary>Returns the first host of a name that accepts a connection.</summary>
    private async Task<NetworkAddress> FindAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        using var limit = Deadline.After(clock, AnswerTimeout, cancellationToken);
        try
        {
            await using IConnection connection = await ConnectionRace.ConnectAsync(
                names, clock, address, (host, token) => _network.ConnectAsync(address with { Host = host }, token), limit.Token);
            return connection.RemoteAddress;
        }
        catch (OperationCanceledException) when (limit.Expired)
        {
            throw new NetworkException(NetworkError.Unreachable, $"connect to {address}: no host answers");
        }
    }
}
